package dev.quoin.api.storage;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Copies a store to another member as files, which is much faster than reading and writing each record.
 *
 * <p>Errors: failures are reported as {@link StorageException}. None of them affects the exported store.
 */
public interface FileTransfer {
    /** The pattern that every file name MUST match. It rules out paths. */
    String FILE_NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,127}";

    /**
     * Returns a text of at most 256 characters that names the engine, its version, and each setting that its files
     * depend on. Files are copied only between stores with equal formats.
     *
     * <p>Thread: any. Blocks: no.
     */
    String format();

    /**
     * Pins the files of the committed state. They MUST hold every commit before this call, synced or not, and no commit
     * that begins after it. Several exports may be open.
     *
     * <p>Thread: one at a time. Another thread may commit meanwhile.
     *
     * <p>Blocks: at most about as long as a sync, because the member applies no entries meanwhile. An engine that would
     * have to copy its data SHOULD NOT have this capability.
     */
    Export beginExport();

    /** Closes this store, which must be new, and starts to replace its files. */
    Import beginImport();

    /** A file of an export, with its size in bytes. */
    record StoreFile(String name, long size) {}

    /** Files whose content does not change. Used by one thread at a time. Every method may block. */
    interface Export extends AutoCloseable {
        /** Returns the files. */
        List<StoreFile> files();

        /** Fills the buffer from a position in a file. The caller never reads beyond the file's size. */
        void read(StoreFile file, long position, ByteBuffer target);

        /**
         * Releases the files. May be called after the store was closed. After a crash, the engine MUST release them
         * when it opens the store.
         */
        @Override
        void close();
    }

    /**
     * Receives the files of an export. Unless {@link #finish} returns, the caller deletes the directory. Used by one
     * thread at a time. Every method may block.
     */
    interface Import extends AutoCloseable {
        /**
         * Begins the next file.
         *
         * @throws StorageException if the name is repeated, or is not one that the engine exports
         */
        void beginFile(String name);

        /** Appends the buffer's remaining bytes to the current file. */
        void write(ByteBuffer part);

        /**
         * Verifies the files and makes them durable. The provider can then open the directory. The sender's files may
         * be damaged, so the engine MUST check the checksums that were computed when the records were stored.
         *
         * @throws StorageException if a file is damaged or missing, or if the state has another applied index
         */
        void finish(long appliedIndex);

        /** Releases open files. Further calls have no effect. */
        @Override
        void close();
    }
}
