package dev.quoin.backend.lmdb.lib;

import dev.quoin.backend.lmdb.page.AddressSpaceException;
import dev.quoin.backend.lmdb.page.DataFile;
import dev.quoin.backend.lmdb.page.FileMap;
import dev.quoin.backend.support.StorageErrors;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;

/** An LMDB environment: the writer's handle to the open data file. */
public final class Environment implements AutoCloseable {
    private static final int FILE_MODE = 0644;

    private final Lmdb lmdb;
    private final Path file;
    private final MemorySegment handle;
    private final long maxSize;

    private Environment(Lmdb lmdb, Path file, MemorySegment handle, long maxSize) {
        this.lmdb = lmdb;
        this.file = file;
        this.handle = handle;
        this.maxSize = maxSize;
    }

    /**
     * Opens the data file in a directory.
     *
     * @param maxSize the maximum file size, in bytes
     * @param databases the number of databases that will be opened
     * @param readers the maximum number of concurrent read transactions
     */
    public static Environment open(Lmdb lmdb, Path directory, long maxSize, int databases, int readers) {
        Path file = directory.resolve(DataFile.NAME);
        try (Arena scratch = Arena.ofConfined()) {
            MemorySegment out = scratch.allocate(ValueLayout.ADDRESS);
            check(lmdb, file, lmdb.envCreate(out));
            MemorySegment handle = out.get(ValueLayout.ADDRESS, 0);
            try {
                // Databases that exist in the file but are not opened need no handle.
                check(lmdb, file, lmdb.envConfigure(handle, maxSize, databases, readers));
                MemorySegment path = scratch.allocateFrom(directory.toString());
                int opened = lmdb.envOpen(handle, path, Lmdb.NO_TLS | Lmdb.NO_READ_AHEAD, FILE_MODE);
                if (opened == LmdbErrors.ENOMEM) {
                    throw new AddressSpaceException(file, lmdb.message(opened));
                }
                check(lmdb, file, opened);
                return new Environment(lmdb, file, handle, maxSize);
            } catch (RuntimeException e) {
                lmdb.envClose(handle);
                throw e;
            }
        }
    }

    Path file() {
        return file;
    }

    private static void check(Lmdb lmdb, Path file, int code) {
        if (code != 0) {
            throw LmdbErrors.of(file, code, lmdb.message(code));
        }
    }

    void check(int code) {
        check(lmdb, file, code);
    }

    Lmdb lmdb() {
        return lmdb;
    }

    MemorySegment handle() {
        return handle;
    }

    /** Maps the file for readers, up to its maximum size. */
    public MemorySegment map() {
        try (Arena scratch = Arena.ofConfined()) {
            MemorySegment descriptor = scratch.allocate(ValueLayout.JAVA_INT);
            check(lmdb.envDescriptor(handle, descriptor));
            // A file that exceeds the current limit must remain readable.
            return FileMap.of(file, descriptor.get(ValueLayout.JAVA_INT, 0), Math.max(maxSize, Files.size(file)));
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    public WriteTransaction write() {
        return new WriteTransaction(this);
    }

    @Override
    public void close() {
        lmdb.envClose(handle);
    }
}
