package dev.quoin.tests.harness.kafka;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A single Kafka broker that is also the controller. It accepts connections a few seconds after starting. Not
 * thread-safe.
 */
public final class KafkaServer implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String CLUSTER = "MkU3OEVBNTcwNTJENDM2Qg";

    private final KafkaPrograms programs;
    private final Path configuration;
    private final Ports ports = Ports.free();
    private BackgroundCommand process;

    /**
     * Creates and starts a broker.
     *
     * @param directory an empty directory for its data
     */
    public KafkaServer(KafkaPrograms programs, Path directory) {
        this.programs = programs;
        try {
            configuration = Files.writeString(directory.resolve("server.properties"), """
                    process.roles=broker,controller
                    node.id=1
                    listeners=CLIENTS://%1$s,CONTROLLER://127.0.0.1:%2$d
                    advertised.listeners=CLIENTS://%1$s
                    listener.security.protocol.map=CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT
                    inter.broker.listener.name=CLIENTS
                    controller.listener.names=CONTROLLER
                    controller.quorum.bootstrap.servers=127.0.0.1:%2$d
                    log.dirs=%3$s
                    auto.create.topics.enable=false
                    log.cleaner.dedupe.buffer.size=4194304
                    offsets.topic.replication.factor=1
                    """.formatted(
                            endpoint(), ports.peer(), directory.resolve("data")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        command("kafka.tools.StorageTool", "format", "--standalone", "-t", CLUSTER, "-c", configuration.toString())
                .run("", TIMEOUT)
                .expectSuccess();
        process = begin();
    }

    private BackgroundCommand begin() {
        return command("kafka.Kafka", configuration.toString()).background();
    }

    private Command command(String program, String... arguments) {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home", ""), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                programs.classPath(),
                program));
        words.addAll(List.of(arguments));
        return new Command(words);
    }

    /** Returns the broker's host and port. */
    public String endpoint() {
        return ports.clientEndpoint();
    }

    /** Restarts the broker after {@link #kill}. */
    public void start() {
        process = begin();
    }

    /** Kills the broker and waits for it to exit. */
    public void kill() {
        ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroyForcibly);
        process.errors().toEnd(TIMEOUT);
    }

    @Override
    public void close() {
        kill();
    }
}
