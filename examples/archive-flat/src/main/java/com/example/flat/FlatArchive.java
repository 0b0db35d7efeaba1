package com.example.flat;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.Upload;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps all objects in one namespace, as an object store does, and derives directories from their names. An object is
 * written to a hidden file, and gets its name after it is durable. A crash can leave a hidden file behind.
 */
final class FlatArchive implements Archive {
    /** Replaces the slash in file names. No object's name contains it. */
    private static final String SEPARATOR = ",";

    private final Path root;
    private volatile boolean rootSynced;

    FlatArchive(Path root) {
        this.root = root;
    }

    @Override
    public boolean create(String name, byte[] content) throws IOException {
        try (FileUpload upload = new FileUpload(file(name))) {
            upload.write(content, 0, content.length);
            return upload.commitIfAbsent();
        }
    }

    @Override
    public Upload upload(String name) throws IOException {
        return new FileUpload(file(name));
    }

    @Override
    public InputStream read(String name) throws IOException {
        try {
            return Files.newInputStream(file(name));
        } catch (NoSuchFileException e) {
            throw new NoSuchFileException(name);
        }
    }

    @Override
    public List<String> list(String directory) throws IOException {
        String prefix = directory.isEmpty() ? "" : directory.replace("/", SEPARATOR) + SEPARATOR;
        try (Stream<Path> files = Files.list(root)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(prefix) && !name.startsWith("."))
                    .map(name -> name.substring(prefix.length()).split(SEPARATOR, 2)[0])
                    .distinct()
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            // The first upload creates the directory. Any other error is an outage, and must not look like this case.
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(file(name));
    }

    @Override
    public void close() {
        // No file stays open between calls.
    }

    private Path file(String name) {
        return root.resolve(name.replace("/", SEPARATOR));
    }

    /** Also syncs the name of an existing root, because its creator may have crashed before it did. */
    private void createRoot() throws IOException {
        if (!rootSynced) {
            Path real = Files.createDirectories(root).toRealPath();
            for (Path up = real.getParent(); up != null && Files.isWritable(up); up = up.getParent()) {
                sync(up);
            }
            rootSynced = true;
        }
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    private final class FileUpload implements Upload {
        private final Path target;
        private final Path hidden;
        private final OutputStream content;

        FileUpload(Path target) throws IOException {
            createRoot();
            this.target = target;
            this.hidden = Files.createTempFile(root, ".upload-", "");
            this.content = Files.newOutputStream(hidden);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            content.write(bytes, offset, length);
        }

        @Override
        public void commit() throws IOException {
            sync(hidden);
            Files.move(hidden, target, StandardCopyOption.ATOMIC_MOVE);
            sync(root);
        }

        /** Creates a hard link, which fails atomically if the name exists. */
        boolean commitIfAbsent() throws IOException {
            sync(hidden);
            try {
                Files.createLink(target, hidden);
                return true;
            } catch (FileAlreadyExistsException e) {
                return false;
            } finally {
                // The caller also builds on an existing object, whose writer may have crashed before this sync.
                sync(root);
            }
        }

        @Override
        public void close() throws IOException {
            try (content) {
                Files.deleteIfExists(hidden);
            }
        }
    }
}
