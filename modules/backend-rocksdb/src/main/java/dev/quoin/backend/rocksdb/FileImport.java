package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.FileTransfer;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.support.Fsync;
import dev.quoin.backend.support.StorageErrors;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes the files of another store into a directory. The lock, the options, {@code CURRENT} and the
 * {@link DurableMark} are never taken from the sender.
 */
final class FileImport implements FileTransfer.Import {
    static final String MANIFEST = "MANIFEST-";
    static final List<String> MARKERS = List.of(DenseMode.MARKER, LongKeyMode.MARKER);

    private static final Pattern NUMBERED = Pattern.compile("[0-9]{6,20}\\.(sst|blob)|" + MANIFEST + "[0-9]{6,20}");

    private final RocksdbConfig config;
    private final Path directory;
    private final List<Path> blobFiles = new ArrayList<>();
    private @Nullable FileChannel file;
    /** Syncs and closes the previous file while the next one arrives. */
    private @Nullable Future<?> syncing;

    private @Nullable String manifest;

    /** Empties the directory of a closed store. */
    FileImport(RocksdbConfig config, Path directory) {
        this.config = config;
        this.directory = directory;
        Scratch.removeEntries(directory, "*");
    }

    static boolean isTransferred(String name) {
        return NUMBERED.matcher(name).matches() || MARKERS.contains(name);
    }

    @Override
    public void beginFile(String name) {
        if (!isTransferred(name)) {
            throw StorageErrors.corrupt(directory, "received the unexpected file " + name);
        }
        Path path = directory.resolve(name);
        try {
            endFile();
            file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw StorageErrors.of(path, e);
        }
        if (name.startsWith(MANIFEST)) {
            manifest = name;
        } else if (name.endsWith(".blob")) {
            blobFiles.add(path);
        }
    }

    @Override
    public void write(ByteBuffer part) {
        try {
            while (part.hasRemaining()) {
                Objects.requireNonNull(file, "no file has begun").write(part);
            }
        } catch (IOException e) {
            throw StorageErrors.of(directory, e);
        }
    }

    private void endFile() throws IOException {
        FileChannel ended = file;
        if (ended == null) {
            return;
        }
        awaitSync();
        FutureTask<Boolean> sync = new FutureTask<>(() -> {
            try (ended) {
                ended.force(true);
                return true;
            }
        });
        try {
            Thread.ofPlatform().daemon().name("rocksdb-import-sync").start(sync);
        } catch (OutOfMemoryError e) {
            // The process has reached its limit on threads.
            sync.run();
        }
        syncing = sync;
        file = null;
    }

    private void awaitSync() throws IOException {
        try {
            if (syncing != null) {
                syncing.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a file was synced");
        }
    }

    @Override
    public void finish(long appliedIndex) {
        if (manifest == null) {
            throw StorageErrors.corrupt(directory, "received no manifest");
        }
        try {
            endFile();
            awaitSync();
            Fsync.file(Files.writeString(directory.resolve("CURRENT"), manifest + "\n"));
        } catch (IOException e) {
            throw StorageErrors.of(directory, e);
        }
        // Also syncs the directory.
        DurableMark.create(directory, appliedIndex);
        blobFiles.forEach(BlobFileCheck::verify);
        try (RocksdbBackend copy = StoreOpening.open(config, new StorageBackendContext(directory, List.of()), true)) {
            if (copy.appliedIndex() != appliedIndex) {
                throw StorageErrors.corrupt(
                        directory, "the files end at index " + copy.appliedIndex() + ", expected " + appliedIndex);
            }
            copy.verifyFiles();
        }
    }

    @Override
    public void close() {
        FileChannel open = file;
        file = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            throw StorageErrors.of(directory, e);
        }
    }
}
