package dev.quoin.training;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Owns the processes and temporary files of a training run. Any thread can stop the processes and delete the files with
 * one call.
 */
final class Workspace implements AutoCloseable {
    static final Map<String, String> RECORD = Map.of("QUOIN_MAKE_CACHE", "record");
    static final Map<String, String> CREATE = Map.of("QUOIN_MAKE_CACHE", "create");

    /**
     * Matches the environment variables that child processes do not inherit. These variables could point to real data,
     * a real cluster or a service manager.
     */
    private static final Pattern SETTINGS = Pattern.compile("(ETCD|QUOIN)(CTL)?_.*|NOTIFY_SOCKET");

    /**
     * Matches the environment variables that child processes still inherit. These variables determine which AOT cache a
     * node looks for, and whether that cache is compatible.
     */
    private static final Pattern KEPT =
            Pattern.compile("(ETCD|QUOIN)_(BACKEND|CONSENSUS|LOG|(PEER_)?TRANSPORT|AUTH|PLUGIN_DIR|MEMORY|JAVA_OPTS)");

    private final Path home;
    private final Path dir;
    private final List<Child> children = new ArrayList<>();
    private boolean closed;

    Workspace(Path home) throws IOException {
        this.home = home;
        this.dir = Files.createTempDirectory("quoin-training");
    }

    /** Returns true if the distribution contains the given file or directory. */
    boolean has(String path) {
        return Files.exists(home.resolve(path));
    }

    /** Returns a unique path for a directory, without creating it. */
    Path newFolder() {
        return dir.resolve(UUID.randomUUID().toString());
    }

    /** Starts a script from the distribution's {@code bin} directory. */
    synchronized Child start(String script, List<String> arguments, Map<String, String> variables) throws IOException {
        if (closed) {
            throw new IOException("the training has ended");
        }
        Path log = dir.resolve(children.size() + ".log");
        ProcessBuilder command =
                new ProcessBuilder(home.resolve("bin").resolve(script).toString());
        command.command().addAll(arguments);
        command.environment()
                .keySet()
                .removeIf(
                        SETTINGS.asMatchPredicate().and(KEPT.asMatchPredicate().negate()));
        command.environment().putAll(variables);
        Child child = new Child(
                script,
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start(),
                log);
        children.add(child);
        return child;
    }

    /**
     * Reports a failed step that leaves a cache incomplete. Prints nothing after the workspace is closed, because every
     * step fails from then on.
     */
    synchronized void warn(String consequence, IOException cause) {
        if (!closed) {
            System.err.println(cause.getMessage());
            System.err.println("make-cache: " + consequence);
        }
    }

    synchronized void killAll() {
        children.forEach(Child::kill);
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        killAll();
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
        try (DirectoryStream<Path> records = Files.newDirectoryStream(home.resolve("lib/aot"), "*.record")) {
            for (Path record : records) {
                Files.delete(record);
            }
        }
    }
}
