package dev.quoin.tests.harness.s3;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A MinIO server on the loopback interface, with one bucket. Its update check and telemetry are off. */
public final class S3Server implements AutoCloseable {
    /** The name of the bucket. */
    public static final String BUCKET = "backups";

    /** The secret key, for tests that check that it is never printed. */
    public static final String SECRET = "test-secret-key";

    private static final String USER = "test-user";
    private static final Duration START = Duration.ofSeconds(90);

    private final int port = Ports.free().client();
    private final Command command;
    private @Nullable BackgroundCommand process;

    private S3Server(Path program, Path directory, List<String> flags) {
        List<String> words = new ArrayList<>(List.of(
                program.toString(), "server", directory.resolve("data").toString(), "--address=127.0.0.1:" + port));
        words.addAll(flags);
        command = new Command(words)
                .with("HOME", directory.toString())
                .with("MINIO_ROOT_USER", USER)
                .with("MINIO_ROOT_PASSWORD", SECRET)
                .with("MINIO_UPDATE", "off")
                .with("MINIO_BROWSER", "off")
                .with("MINIO_CALLHOME_ENABLE", "off")
                // Allows a data directory on the root file system, and uses less memory.
                .with("MINIO_CI_CD", "on");
    }

    /** Starts a server. Returns empty if {@code minio} is not installed. */
    public static Optional<S3Server> start(Path directory, String... flags) throws IOException {
        Optional<Path> program = Programs.onPath("minio");
        if (program.isEmpty()) {
            return Optional.empty();
        }
        Files.createDirectories(directory.resolve("data").resolve(BUCKET));
        S3Server server = new S3Server(program.get(), directory, List.of(flags));
        server.restart();
        return Optional.of(server);
    }

    /** Starts the server after {@link #close}, with the same port and data. */
    public void restart() {
        BackgroundCommand started = command.background();
        process = started;
        started.errors().awaitLine(line -> line.contains("API: http"), START, "the API address");
    }

    public long pid() {
        return Objects.requireNonNull(process).pid();
    }

    public int port() {
        return port;
    }

    /** Returns the configuration of the S3 plugin for an endpoint, with the keys of this server. */
    public static Map<String, String> config(String endpoint) {
        return Map.of("endpoint", endpoint, "path-style", "true", "access-key-id", USER, "secret-access-key", SECRET);
    }

    /** Returns the environment variables that point a member or a tool to an endpoint, and to nothing else. */
    public static Map<String, String> environment(String endpoint) {
        return Map.of(
                "QUOIN_S3_ENDPOINT",
                endpoint,
                "QUOIN_S3_PATH_STYLE",
                "true",
                "AWS_ACCESS_KEY_ID",
                USER,
                "AWS_SECRET_ACCESS_KEY",
                SECRET,
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "JAVA_TOOL_OPTIONS",
                "-Daws.disableEc2Metadata=true");
    }

    public String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    /** Kills the server. */
    @Override
    public void close() {
        if (process != null) {
            Optional<ProcessHandle> handle = ProcessHandle.of(process.pid());
            process.close();
            handle.ifPresent(killed -> killed.onExit().join());
            process = null;
        }
    }
}
