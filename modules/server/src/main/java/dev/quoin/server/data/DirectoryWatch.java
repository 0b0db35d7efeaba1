package dev.quoin.server.data;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stops a member whose directories are deleted, moved, unmounted or made read-only. Writes to open files may still
 * succeed in those cases, so the member would acknowledge entries that it cannot read after a restart.
 */
public final class DirectoryWatch implements AutoCloseable {
    private static final long INTERVAL_NANOS = 1_000_000_000L;
    private static final int INBOX = 16;

    private final Host host;
    private final Agent agent;
    private final List<Path> paths;

    private DirectoryWatch(Host host, List<Path> paths) {
        this.host = host;
        this.paths = paths;
        this.agent = host.startAgent("directory-watch", INBOX, () -> {});
    }

    /** Starts to watch an initialized data directory and its log directory. */
    public static DirectoryWatch start(Host host, DataDirectory directory, Path log) {
        // The two files reveal a directory that was emptied, or replaced by its mount point.
        List<Path> paths = Stream.of(
                        directory.member(),
                        directory.member().resolve(DataDirectory.IDENTITY),
                        directory.store(),
                        log,
                        log.resolve(EtcdGuardFile.FILE))
                // access(2) ignores capabilities, so it may deny a path that the member can use.
                .filter(path -> problem(path) == null)
                .toList();
        DirectoryWatch watch = new DirectoryWatch(host, paths);
        watch.agent.schedule(INTERVAL_NANOS, watch::check);
        return watch;
    }

    private void check() {
        for (Path path : paths) {
            IOException problem = problem(path);
            if (problem != null) {
                host.fatal("cannot access " + path + " any longer: " + DurableDirectories.reason(problem), problem);
                return;
            }
        }
        agent.schedule(INTERVAL_NANOS, this::check);
    }

    /** Needs no file descriptor and writes nothing, so it also works at the descriptor limit and on a full volume. */
    private static @Nullable IOException problem(Path path) {
        AccessMode[] modes = Files.isDirectory(path) ? AccessMode.values() : new AccessMode[] {AccessMode.READ};
        try {
            path.getFileSystem().provider().checkAccess(path, modes);
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    @Override
    public void close() {
        agent.close();
    }
}
