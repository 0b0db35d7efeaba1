package com.example.flat;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.Upload;
import dev.quoin.api.support.Fsync;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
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
            Fsync.ancestors(Files.createDirectories(root));
            rootSynced = true;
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
            Fsync.file(hidden);
            Fsync.rename(hidden, target);
        }

        /** Creates a hard link, which fails atomically if the name exists. */
        boolean commitIfAbsent() throws IOException {
            Fsync.file(hidden);
            try {
                Files.createLink(target, hidden);
                return true;
            } catch (FileAlreadyExistsException e) {
                return false;
            } finally {
                // The caller also builds on an existing object, whose writer may have crashed before this sync.
                Fsync.directory(root);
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
