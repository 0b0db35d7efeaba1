package dev.quoin.tests.deployment.nodes;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Peer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * The nodes of {@code tests/nodes/lab}, shared by the ordered tests of one class. Each test continues with the cluster
 * that the previous one left, so the tests after a failure are skipped. All state is in the lab's directory, and a
 * later JVM can therefore continue with a lab that was kept.
 */
final class Lab implements BeforeAllCallback, BeforeEachCallback, TestWatcher, AfterAllCallback {
    static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

    private static final String DIRECTORY = System.getProperty("quoin.lab", "");
    private static final boolean KEEP = Boolean.getBoolean("quoin.lab.keep");
    private static final Duration SETUP_TIMEOUT = Duration.ofMinutes(30);

    /** The limit for one block of commands, and for one wait. */
    static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("quoin.lab.timeout", 1200));

    private boolean usable;
    private boolean failed;

    @Override
    public void beforeAll(ExtensionContext context) {
        assumeFalse(DIRECTORY.isEmpty(), "-Dquoin.lab does not name a directory for the nodes");
        command("check").run("", TIMEOUT).expectSuccess();
        usable = true;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        assumeFalse(failed, "an earlier procedure failed");
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        failed = true;
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (usable && !KEEP) {
            manage("down");
        }
    }

    /** Ends any earlier nodes, and starts the first node. */
    void start() {
        manage("down");
        manage("prepare");
        manage("up", "1");
    }

    /** Runs a command of the lab's script. */
    void manage(String... arguments) {
        log("lab " + String.join(" ", arguments));
        CommandResult result = command(arguments).run("", SETUP_TIMEOUT);
        log(result.toString());
        result.expectSuccess();
    }

    /** Runs shell commands on a node, asserts that the last one succeeds, and returns their output. */
    String run(String node, String commands) {
        CommandResult result = attempt(node, commands);
        if (result.exitCode() != 0) {
            throw new AssertionError("on " + node + ":\n" + commands + "\n" + result);
        }
        return result.text().strip();
    }

    /** Repeats shell commands on a node until they succeed. */
    void await(String node, String commands) {
        run(node, "until {\n" + commands + "\n}; do sleep 2; done");
    }

    /** Starts shell commands on a node. The result is as for {@link #run}. */
    CompletableFuture<String> runAsync(String node, String commands) {
        return CompletableFuture.supplyAsync(
                () -> run(node, commands), Thread.ofPlatform().daemon()::start);
    }

    /** Runs shell commands on several nodes at the same time. */
    void runOnAll(List<String> nodes, String commands) {
        nodes.stream().map(node -> runAsync(node, commands)).toList().forEach(CompletableFuture::join);
    }

    /** Runs shell commands on a node, and logs them. As in a terminal, a failed command does not end the shell. */
    CommandResult attempt(String node, String commands) {
        log(node + "$ " + commands);
        CommandResult result = shell(node, commands, "");
        log(node + ": " + result);
        return result;
    }

    /** Runs shell commands in a node's {@code /var/tmp}, without logging them. */
    CommandResult shell(String node, String commands, String input) {
        // Only a timeout inside the node ends the commands. Killing the lab's script would leave them running.
        String seconds = String.valueOf(TIMEOUT.toSeconds());
        return command("on", node, "timeout", "-v", "-k5", seconds, "bash", "-c", "cd /var/tmp\n" + commands)
                .run(input, TIMEOUT.plusMinutes(1));
    }

    /** Copies a file or directory to {@code /var/tmp} of cp1. */
    void upload(Path source) {
        new Command(List.of("cp", "-rL", source.toString(), state("cp1/var/tmp").toString()))
                .run("", TIMEOUT)
                .expectSuccess();
    }

    /** Writes a file in {@code /var/tmp} of cp1. */
    void write(String name, String text) {
        shell("cp1", "cat >" + name, text).expectSuccess();
    }

    /** Returns the path of a file that lasts as long as the nodes. */
    Path state(String name) {
        return Path.of(DIRECTORY, "run", name);
    }

    private static Command command(String... arguments) {
        String script = CHECKOUT.resolve("tests/nodes/lab").toString();
        Command command = new Command(
                        Stream.concat(Stream.of(script), Stream.of(arguments)).toList())
                .with("LAB_DIR", DIRECTORY)
                .with("QUOIN_ARCHIVE", System.getenv().getOrDefault("QUOIN_ARCHIVE", ""));
        Peer.findNewest()
                .ifPresent(peer -> command.with("QUOIN_PEER_BIN", peer.bin().toString()));
        return command;
    }

    private static synchronized void log(String text) {
        try {
            Files.writeString(
                    Path.of(DIRECTORY, "commands.log"),
                    "[%tT] %s%n".formatted(LocalTime.now(ZoneOffset.UTC), text.strip()),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
