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

/** Owns the processes and the temporary files of a training, so that one call from any thread removes them all. */
final class Workspace implements AutoCloseable {
    static final Map<String, String> RECORD = Map.of("QUOIN_MAKE_CACHE", "record");
    static final Map<String, String> CREATE = Map.of("QUOIN_MAKE_CACHE", "create");

    /** These could lead to somebody's data, cluster or service manager. */
    private static final Pattern SETTINGS = Pattern.compile("(ETCD|QUOIN)(CTL)?_.*|NOTIFY_SOCKET");

    /** These decide which cache a start looks for, and if it fits. */
    private static final Pattern KEPT =
            Pattern.compile("(ETCD|QUOIN)_(BACKEND|CONSENSUS|LOG|(PEER_)?TRANSPORT|AUTH|PLUGIN_DIR|MEMORY|JAVA_OPTS)");

    private final Path home;
    private final Path folder;
    private final List<Child> children = new ArrayList<>();
    private boolean closed;

    Workspace(Path home) throws IOException {
        this.home = home;
        this.folder = Files.createTempDirectory("quoin-training");
    }

    /** Says if the distribution has a file or folder. */
    boolean has(String path) {
        return Files.exists(home.resolve(path));
    }

    /** A name for a folder that does not exist yet. */
    Path newFolder() {
        return folder.resolve(UUID.randomUUID().toString());
    }

    /** Starts a script in the distribution's {@code bin}. */
    synchronized Child start(String script, List<String> arguments, Map<String, String> variables) throws IOException {
        if (closed) {
            throw new IOException("the training has ended");
        }
        Path log = folder.resolve(children.size() + ".log");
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

    /** Tells of a step that failed and leaves a cache poorer; after an interruption, every step fails. */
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
        try (Stream<Path> files = Files.walk(folder)) {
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
