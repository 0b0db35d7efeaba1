package dev.quoin.testkit.host;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory tree in two versions: the one visible to processes, and the durable one. The changes to a directory are
 * tracked individually until a sync of that directory completes.
 */
final class FileNames {
    private final LongSupplier clock;
    private final List<Change> unsynced = new ArrayList<>();
    private TreeMap<Path, Node> seen = new TreeMap<>();
    private TreeMap<Path, Node> durable = new TreeMap<>();

    /** A directory, or a file with its content. */
    private record Node(@Nullable FileContent content) {
        static final Node DIRECTORY = new Node(null);
    }

    /** One change to a directory, which removes an entry, adds one, or does both atomically in a rename. */
    private static final class Change {
        private final Path folder;
        private final @Nullable Path removed;
        private final @Nullable Path added;
        private final @Nullable Node node;
        private long madeAt;
        /** The time from which this change survives a crash. */
        private long durableAt = Long.MAX_VALUE;

        Change(Path folder, @Nullable Path removed, @Nullable Path added, @Nullable Node node, long madeAt) {
            this.folder = folder;
            this.removed = removed;
            this.added = added;
            this.node = node;
            this.madeAt = madeAt;
        }

        void applyTo(Map<Path, Node> names) {
            if (removed != null) {
                names.remove(removed);
            }
            if (added != null && node != null) {
                names.put(added, node);
            }
        }
    }

    /** @param clock the time as the running task sees it */
    FileNames(LongSupplier clock) {
        this.clock = clock;
    }

    boolean exists(Path path) {
        return path.getParent() == null || seen.containsKey(path);
    }

    boolean isDirectory(Path path) {
        return Node.DIRECTORY.equals(seen.get(path));
    }

    Stream<FileContent> files() {
        return seen.values().stream().flatMap(node -> Stream.ofNullable(node.content));
    }

    FileContent file(Path path) throws NoSuchFileException {
        Node node = seen.get(path);
        if (node == null || node.content == null) {
            throw new NoSuchFileException(path.toString());
        }
        return node.content;
    }

    FileContent openOrCreate(Path path) throws IOException {
        if (!seen.containsKey(path)) {
            requireParent(path);
            change(parentOf(path), null, path, new Node(new FileContent()));
        }
        return file(path);
    }

    List<Path> list(Path folder) {
        return seen.keySet().stream()
                .filter(path -> folder.equals(path.getParent()))
                .toList();
    }

    /** Returns true if a name survives every crash at the given time. */
    boolean isSynced(Path path, long now) {
        settle(now);
        return durable.containsKey(path) && !mayBeRemoved(path, now);
    }

    @Nullable
    FileContent syncedFile(Path path, long now) {
        Node node = isSynced(path, now) ? durable.get(path) : null;
        return node == null ? null : node.content;
    }

    List<Path> listSynced(Path folder, long now) {
        settle(now);
        List<Path> found = new ArrayList<>();
        for (Path path : durable.keySet()) {
            if (path.startsWith(folder)
                    && path.getNameCount() == folder.getNameCount() + 1
                    && !mayBeRemoved(path, now)) {
                found.add(path);
            }
        }
        return found;
    }

    private boolean mayBeRemoved(Path path, long now) {
        return unsynced.stream().anyMatch(change -> change.madeAt <= now && path.equals(change.removed));
    }

    void createDirectories(Path folder) throws IOException {
        if (folder.getParent() == null || seen.get(folder) == Node.DIRECTORY) {
            return;
        }
        if (seen.containsKey(folder)) {
            throw new FileAlreadyExistsException(folder.toString());
        }
        createDirectories(parentOf(folder));
        change(parentOf(folder), null, folder, Node.DIRECTORY);
    }

    void rename(Path from, Path to) throws IOException {
        Node node = seen.get(from);
        if (node == null) {
            throw new NoSuchFileException(from.toString());
        }
        if (!parentOf(from).equals(parentOf(to))) {
            throw new IOException(from + ": cannot be moved to another directory");
        }
        change(parentOf(from), from, to, node);
    }

    void delete(Path path) {
        if (seen.containsKey(path)) {
            change(parentOf(path), path, null, null);
        }
    }

    /**
     * Starts a sync of the changes made up to the time {@code begun}. The sync completes at {@code endsAt}; until then,
     * a crash may still lose the changes.
     *
     * @param now the simulation's time, which lags behind the clock of a task that has waited for the disk
     */
    void sync(Path folder, long now, long begun, long endsAt) throws IOException {
        if (!exists(folder)) {
            throw new NoSuchFileException(folder.toString());
        }
        for (Change change : unsynced) {
            if (change.folder.equals(folder) && change.madeAt <= begun) {
                change.durableAt = Math.min(change.durableAt, endsAt);
            }
        }
        settle(now);
    }

    private void settle(long now) {
        if (unsynced.isEmpty()) {
            return;
        }
        unsynced.stream().filter(change -> change.durableAt <= now).forEach(change -> change.applyTo(durable));
        unsynced.removeIf(change -> change.durableAt <= now);
    }

    void finishSyncs(long until) {
        settle(until);
        files().forEach(content -> content.settle(until));
        // A crash can bring back a file that has been replaced or deleted.
        Stream.concat(durable.values().stream(), unsynced.stream().flatMap(change -> Stream.ofNullable(change.node)))
                .flatMap(node -> Stream.ofNullable(node.content))
                .forEach(content -> content.settle(until));
    }

    void syncAll() {
        unsynced.forEach(change -> change.applyTo(durable));
        unsynced.clear();
    }

    /** Handles a process exit. The operating system keeps all changes that the process made. */
    void onProcessExit(long now) {
        // The last task may have run ahead. If its rename counts as made, so must the syncs that it waited for.
        long last = unsynced.stream().mapToLong(change -> change.madeAt).reduce(now, Math::max);
        if (last > now) {
            finishSyncs(last);
        }

        unsynced.forEach(change -> change.madeAt = Math.min(change.madeAt, now));
        files().forEach(content -> content.onProcessExit(now));
    }

    /**
     * Handles a power loss. Any subset of the unsynced changes may survive, and the surviving changes are applied in
     * their original order. If a directory is lost, so is its content.
     */
    void crash(RandomGenerator random, long now) {
        settle(now);
        unsynced.removeIf(change -> change.madeAt > now);
        int mode = random.nextInt(3);
        for (Change change : unsynced) {
            if (mode == 0 ? random.nextBoolean() : mode == 1) {
                change.applyTo(durable);
            }
        }
        unsynced.clear();
        TreeMap<Path, Node> reachable = new TreeMap<>();
        // A directory sorts before its entries.
        durable.forEach((path, node) -> {
            Path folder = parentOf(path);
            if (folder.getParent() == null || reachable.containsKey(folder)) {
                reachable.put(path, node);
            }
        });
        durable = reachable;
        seen = new TreeMap<>(durable);
        files().forEach(content -> content.crash(random, now));
    }

    private void change(Path folder, @Nullable Path removed, @Nullable Path added, @Nullable Node node) {
        Change change = new Change(folder, removed, added, node, clock.getAsLong());
        change.applyTo(seen);
        unsynced.add(change);
    }

    /** Returns the parent directory. A root always exists and is its own parent. */
    private static Path parentOf(Path path) {
        Path folder = path.getParent();
        return folder == null ? path : folder;
    }

    private void requireParent(Path path) throws NoSuchFileException {
        if (!exists(parentOf(path))) {
            throw new NoSuchFileException(path.toString());
        }
    }
}
