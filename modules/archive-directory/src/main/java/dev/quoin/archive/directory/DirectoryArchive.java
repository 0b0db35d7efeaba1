package dev.quoin.archive.directory;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.Upload;
import dev.quoin.api.support.Fsync;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Writes each object to a temporary file, syncs it, and then gives it its name. A conditional write creates a hard
 * link, which fails atomically if the name exists, also on NFS.
 */
final class DirectoryArchive implements Archive {
    private static final String UNFINISHED = ".unfinished";

    /** A temporary file that has not changed for this long was left by a process that crashed. */
    private static final Duration ABANDONED = Duration.ofHours(1);

    /** Publishing is retried, because a concurrent deletion can remove the parent directory while it is empty. */
    private static final int ATTEMPTS = 5;

    private static final String MODE = "unix:mode";

    /** The set-group-ID bit, and the permissions of the group and of others. */
    private static final int SHARING_BITS = 0b010_000_111_111;

    private static final int SHARED_DIRECTORY = 0b010_111_111_000;
    private static final int SHARED_FILE = 0b000_110_100_000;

    private final Path root;

    /** True once this client has synced the root's own name. Threads that race only repeat that sync. */
    private volatile boolean rootSynced;

    DirectoryArchive(Path root) {
        this.root = root;
    }

    @Override
    public boolean create(String name, byte[] content) throws IOException {
        try (FileUpload upload = new FileUpload(root.resolve(name))) {
            upload.write(content, 0, content.length);
            return upload.publish(false);
        }
    }

    @Override
    public Upload upload(String name) throws IOException {
        return new FileUpload(root.resolve(name));
    }

    @Override
    public InputStream read(String name) throws IOException {
        return Files.newInputStream(root.resolve(name));
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return children(root.resolve(directory)).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> !name.startsWith("."))
                .sorted()
                .toList();
    }

    @Override
    public Map<String, Long> sizes(String directory) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        for (String name : list(directory)) {
            try {
                sizes.put(name, Files.size(root.resolve(directory).resolve(name)));
            } catch (NoSuchFileException e) {
                // The object was deleted after the listing.
            }
        }
        return sizes;
    }

    private static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw new IOException("cannot list " + directory + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        try {
            for (Path path = root.resolve(name); !path.equals(root); path = parent(path)) {
                Files.deleteIfExists(path);
            }
        } catch (DirectoryNotEmptyException e) {
            // This directory and its parents hold other objects.
        }
    }

    @Override
    public void close() {
        // No file stays open between calls.
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    /** Returns true if the operator has shared the archive with a group only: mode 2770. */
    private boolean isShared() throws IOException {
        try {
            return ((Integer) Files.getAttribute(root, MODE) & SHARING_BITS) == (SHARED_DIRECTORY & SHARING_BITS);
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Creates a directory and its parents durably. */
    private void createDirectories(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        createDirectories(parent(directory));
        try {
            Files.createDirectory(directory);
            if (isShared()) {
                Files.setAttribute(directory, MODE, SHARED_DIRECTORY);
            }
        } catch (FileAlreadyExistsException e) {
            // Another writer may have created it.
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
        Fsync.directory(parent(directory));
    }

    /** Syncs the names that lead to a directory. Its creator may have failed or crashed before it synced them. */
    private void syncAncestors(Path directory) throws IOException {
        for (Path path = directory; !path.equals(root); path = parent(path)) {
            Fsync.directory(parent(path));
        }
        if (!rootSynced) {
            Fsync.ancestors(root);
            rootSynced = true;
        }
    }

    private Path newTemporaryFile() throws IOException {
        Path directory = root.resolve(UNFINISHED);
        createDirectories(directory);
        Instant limit = Instant.now().minus(ABANDONED);
        for (Path file : children(directory)) {
            try {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(limit)) {
                    Files.delete(file);
                }
            } catch (NoSuchFileException e) {
                // Its writer has finished.
            }
        }
        // Only the owner can read a temporary file. The object keeps the mode, because it holds the cluster's data.
        Path file = Files.createTempFile(directory, "", "");
        if (isShared()) {
            Files.setAttribute(file, MODE, SHARED_FILE);
        }
        return file;
    }

    private final class FileUpload implements Upload {
        private final Path target;
        private final Path temporary;
        private final FileChannel channel;

        FileUpload(Path target) throws IOException {
            this.target = target;
            this.temporary = newTemporaryFile();
            this.channel = FileChannel.open(temporary, StandardOpenOption.WRITE);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                Channels.newOutputStream(channel).write(bytes, offset, length);
            } catch (IOException e) {
                throw new IOException("cannot write " + target + ": " + e.getMessage(), e);
            }
        }

        @Override
        public void commit() throws IOException {
            publish(true);
        }

        boolean publish(boolean replace) throws IOException {
            channel.force(true);
            for (int attempt = 1; ; attempt++) {
                try {
                    createDirectories(parent(target));
                    boolean stored = name(replace);
                    syncAncestors(parent(target));
                    return stored;
                } catch (NoSuchFileException e) {
                    if (attempt == ATTEMPTS) {
                        throw e;
                    }
                }
            }
        }

        private boolean name(boolean replace) throws IOException {
            if (replace) {
                Fsync.rename(temporary, target);
                return true;
            }
            try {
                Files.createLink(target, temporary);
                return true;
            } catch (FileAlreadyExistsException e) {
                return false;
            } finally {
                // Also sync an existing name: its writer may have crashed first, and the caller builds on the object.
                Fsync.directory(parent(target));
            }
        }

        @Override
        public void close() throws IOException {
            try (channel) {
                Files.deleteIfExists(temporary);
            }
        }
    }
}
