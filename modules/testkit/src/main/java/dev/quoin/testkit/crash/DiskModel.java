package dev.quoin.testkit.crash;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the durable state of a directory tree by the rules of POSIX: syncing a file makes its content durable, and
 * only syncing a directory makes its entries durable. Used by one thread.
 */
final class DiskModel implements AutoCloseable {
    private static final int MAX_SCANS = 1000;

    private final Path root;
    private final Set<String> ignored;
    private final Map<Object, Inode> inodes = new HashMap<>();
    private final Random random = new Random(1);

    /** The range of each thread's running synchronous write, which is copied repeatedly until it has returned. */
    private final Map<Integer, Range> synchronousWrites = new HashMap<>();

    /** The part of the unsynced state that a crash destroys. */
    enum Loss {
        ALL("a power loss that dropped everything without an fsync"),
        NOTHING("a kill of the process"),
        CONTENT("a power loss that kept directory entries, but dropped file content without an fsync"),
        PAGES("a power loss that dropped some of the pages without an fsync");

        final String description;

        Loss(String description) {
            this.description = description;
        }
    }

    private sealed interface Entry permits Inode, Link {}

    private record Link(Path target) implements Entry {}

    private static final class Inode implements Entry {
        /** Stays open, so that the file system cannot reuse the inode number after a deletion. */
        final FileChannel channel;

        final boolean directory;
        byte[] content = {};
        byte[] durableContent = {};
        Map<String, Entry> entries = Map.of();
        Map<String, Entry> durableEntries = Map.of();

        /** The directory in which this directory was last seen. */
        @Nullable
        Inode parent;

        Inode(FileChannel channel, boolean directory) {
            this.channel = channel;
            this.directory = directory;
        }

        /** Returns true if this directory has durably moved to another parent. A directory never has two names. */
        boolean hasLeft(Inode former) {
            return parent != null && !parent.equals(former) && parent.durableEntries.containsValue(this);
        }

        byte[] read() throws IOException {
            return Channels.newInputStream(channel.position(0)).readAllBytes();
        }
    }

    private record Range(Inode file, long offset, long end) {
        void sync() throws IOException {
            byte[] current = file.read();
            if (offset == 0 && end == Long.MAX_VALUE) {
                file.durableContent = current;
            } else if (offset < current.length) {
                int from = (int) offset;
                int to = (int) Math.min(current.length, end);
                file.durableContent = Arrays.copyOf(file.durableContent, Math.max(file.durableContent.length, to));
                System.arraycopy(current, from, file.durableContent, from, to - from);
            }
        }
    }

    /** Creates a model in which the existing files are durable. It leaves out the files with the given names. */
    DiskModel(Path root, Set<String> ignored) throws IOException {
        this.root = root;
        this.ignored = ignored;
        refresh();
        syncAll();
    }

    private Inode inode(Path path) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
        Inode inode = inodes.get(attributes.fileKey());
        if (inode == null) {
            inode = new Inode(FileChannel.open(path), attributes.isDirectory());
            inodes.put(attributes.fileKey(), inode);
        }
        return inode;
    }

    /** Reads the current state. Repeats until the names are stable, because a rename may still be running. */
    void refresh() throws IOException {
        boolean changed = true;
        for (int scans = 0; changed; scans++) {
            if (scans == MAX_SCANS) {
                abort(CrashExplorer.NOT_CHECKED + "the plugin's directory keeps changing while it is suspended");
            }
            try {
                changed = scan(root);
            } catch (NoSuchFileException renamed) {
                changed = Files.exists(root);
            }
        }
        for (Range range : synchronousWrites.values()) {
            range.sync();
        }
    }

    private boolean scan(Path directory) throws IOException {
        boolean changed = false;
        Map<String, Entry> entries = new TreeMap<>();
        try (Stream<Path> paths = Files.list(directory)) {
            for (Path path : paths.toList()) {
                String name = String.valueOf(path.getFileName());
                if (ignored.contains(name)) {
                    continue;
                }
                if (Files.isSymbolicLink(path)) {
                    if (DirectoryImage.leadsOutside(path, root)) {
                        abort(CrashExplorer.NOT_CHECKED + "the link " + name + " leads out of the plugin's directory");
                    }
                    entries.put(name, new Link(DirectoryImage.linkTarget(path, root)));
                    continue;
                }
                Inode inode = inode(path);
                entries.put(name, inode);
                if (inode.directory) {
                    inode.parent = inode(directory);
                    changed |= scan(path);
                } else {
                    inode.content = inode.read();
                }
            }
        }
        Inode parent = inode(directory);
        changed |= !entries.equals(parent.entries);
        parent.entries = entries;
        return changed;
    }

    void sync(Event event) throws IOException {
        Inode inode = inode(Path.of(event.file()));
        Range range = new Range(inode, event.offset(), event.end());
        if (event.kind() == Event.Kind.SYNCHRONOUS_WRITE) {
            synchronousWrites.put(event.thread(), range);
        } else if (inode.directory) {
            inode.durableEntries = inode.entries;
        } else {
            range.sync();
        }
    }

    void finishWrite(int thread) throws IOException {
        Range range = synchronousWrites.remove(thread);
        if (range != null) {
            range.sync();
        }
    }

    void syncAll() {
        for (Inode inode : inodes.values()) {
            inode.durableContent = inode.content;
            inode.durableEntries = inode.entries;
        }
    }

    /** Returns the files after a crash at the last {@link #refresh}. */
    DirectoryImage image(Loss loss) throws IOException {
        DirectoryImage image = new DirectoryImage();
        collect(inode(root), "", loss, image);
        return image;
    }

    private void collect(Inode directory, String prefix, Loss loss, DirectoryImage image) {
        (loss == Loss.ALL ? directory.durableEntries : directory.entries).forEach((name, entry) -> {
            switch (entry) {
                case Link link -> image.addLink(prefix + name, link.target());
                case Inode inode
                when inode.directory -> {
                    if (!inode.hasLeft(directory)) {
                        image.addDirectory(prefix + name);
                        collect(inode, prefix + name + "/", loss, image);
                    }
                }
                case Inode file -> image.files().put(prefix + name, survivingContent(file, loss));
            }
        });
    }

    private byte[] survivingContent(Inode file, Loss loss) {
        return switch (loss) {
            case ALL, CONTENT -> file.durableContent;
            case NOTHING -> file.content;
            case PAGES -> DirectoryImage.mix(file.durableContent, file.content, random);
        };
    }

    /** Returns the changes that were not synced at the last {@link #refresh}. */
    List<Change> unsynced() throws IOException {
        List<Change> changes = new ArrayList<>();
        addUnsynced(inode(root), Path.of(""), changes);
        return changes;
    }

    private static void addUnsynced(Inode inode, Path path, List<Change> changes) {
        if (!Arrays.equals(inode.content, inode.durableContent)) {
            changes.add(new Change(Change.Kind.CONTENT, path));
        }
        for (String name : inode.durableEntries.keySet()) {
            if (!inode.entries.containsKey(name)) {
                changes.add(new Change(Change.Kind.DELETION, path.resolve(name)));
            }
        }
        inode.entries.forEach((name, entry) -> {
            if (!entry.equals(inode.durableEntries.get(name))) {
                changes.add(new Change(Change.Kind.NAME, path.resolve(name)));
            }
            if (entry instanceof Inode child) {
                addUnsynced(child, path.resolve(name), changes);
            }
        });
    }

    @Override
    public void close() throws IOException {
        for (Inode inode : inodes.values()) {
            inode.channel.close();
        }
    }
}
