package dev.quoin.tests.harness;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A server executable: Quoin's launcher or etcd.
 *
 * @param kind the implementation, for tests that apply to only one
 * @param executable the file to run
 * @param sharedLog true to use {@code --consensus=shared-log} instead of Raft
 */
public record ServerProgram(Kind kind, Path executable, boolean sharedLog) {

    /** The server implementation. */
    public enum Kind {
        QUOIN,
        ETCD
    }

    private static final String SELECTION = "quoin.tests.server";

    /** Uses the consensus selected by {@code -Dquoin.tests.consensus}. */
    public ServerProgram(Kind kind, Path executable) {
        this(kind, executable, kind == Kind.QUOIN && "shared-log".equals(System.getProperty("quoin.tests.consensus")));
    }

    /**
     * Returns the server under test, by default the installation that the build has assembled. {@code -Dquoin.home}
     * names another installation. Set {@code -Dquoin.tests.server} to {@code etcd} or to the path of an etcd executable
     * to test etcd instead.
     *
     * @throws IllegalStateException if the server is not found
     */
    public static ServerProgram underTest() {
        String selection = System.getProperty(SELECTION, "quoin");
        return switch (selection) {
            case "quoin" -> quoin();
            case "etcd" -> new ServerProgram(Kind.ETCD, Peer.require().etcd());
            default -> new ServerProgram(Kind.ETCD, Path.of(selection));
        };
    }

    /** Returns the launcher of another Quoin distribution, such as an older version. */
    public static ServerProgram quoin(Path distribution) {
        Path launcher = distribution.resolve("bin/quoin").toAbsolutePath();
        if (!Files.isExecutable(launcher)) {
            throw new IllegalStateException("no bin/quoin in " + distribution);
        }
        return new ServerProgram(Kind.QUOIN, launcher);
    }

    /** Returns this server configured with a shared log next to its data directory. Has no effect on etcd. */
    public ServerProgram onSharedLog() {
        return new ServerProgram(kind, executable, isQuoin());
    }

    public boolean isQuoin() {
        return kind == Kind.QUOIN;
    }

    private static ServerProgram quoin() {
        String home = System.getProperty("quoin.home");
        if (home != null) {
            return quoin(Path.of(home).normalize());
        }
        Path target = checkout().resolve("distribution/target");
        return built(target)
                .map(launcher -> new ServerProgram(Kind.QUOIN, launcher))
                .orElseThrow(() -> new IllegalStateException("no quoin-*/bin/quoin in " + target
                        + ": build the distribution first (./mvnw -DskipTests package), or test another server with -D"
                        + SELECTION + "=etcd"));
    }

    private static Optional<Path> built(Path target) {
        if (!Files.isDirectory(target)) {
            return Optional.empty();
        }
        try (DirectoryStream<Path> trees = Files.newDirectoryStream(target, "quoin-*")) {
            for (Path tree : trees) {
                Path launcher = tree.resolve("bin/quoin");
                if (Files.isExecutable(launcher)) {
                    return Optional.of(launcher.toAbsolutePath());
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new IllegalStateException("cannot list " + target, e);
        }
    }

    /** Returns the repository root, which is the nearest enclosing directory that contains {@code mvnw}. */
    private static Path checkout() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.isRegularFile(directory.resolve("mvnw"))) {
            Path parent = directory.getParent();
            if (parent == null) {
                throw new IllegalStateException(
                        "not inside a checkout: " + Path.of("").toAbsolutePath());
            }
            directory = parent;
        }
        return directory;
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(java.util.Locale.ROOT) + " (" + executable + ")";
    }
}
