package dev.quoin.backend.lmdb;

import dev.quoin.api.support.FileTree;
import dev.quoin.api.support.Fsync;
import dev.quoin.backend.lmdb.page.DataFile;
import dev.quoin.backend.lmdb.page.PageChecksums;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Replaces the data file and the checksum file of a store with those of a copy, so that a crash leaves a matching pair.
 * The rename of {@code data.mdb.new} commits the replacement: a {@code PAGE-SUMS.new} without that file belongs to
 * {@code data.mdb}.
 */
record StoreFiles(Path directory) {
    /** Returns the directory in which a copy is built. */
    Path copy() {
        return directory.resolve("copy");
    }

    Path data() {
        return directory.resolve(DataFile.NAME);
    }

    private Path newData() {
        return directory.resolve(DataFile.NAME + ".new");
    }

    private Path newSums() {
        return directory.resolve(PageChecksums.NAME + ".new");
    }

    /** Replaces the files with those of the copy, which must be synced and closed. */
    void replace() throws IOException {
        Fsync.rename(copy().resolve(DataFile.NAME), newData());
        Fsync.rename(copy().resolve(PageChecksums.NAME), newSums());
        // The removal must be durable, or a crash could leave a second name for the store's files.
        Fsync.directory(copy());
        Fsync.rename(newData(), data());
        recover();
    }

    /** Completes a committed replacement, and deletes the files of any other. */
    void recover() throws IOException {
        if (Files.exists(newData())) {
            Files.deleteIfExists(newSums());
            Fsync.directory(directory);
            Files.delete(newData());
            Fsync.directory(directory);
        } else if (Files.exists(newSums())) {
            // A killed process may not have synced the rename of the data file.
            Fsync.directory(directory);
            Fsync.rename(newSums(), directory.resolve(PageChecksums.NAME));
        }
        if (Files.exists(copy())) {
            FileTree.delete(copy());
            Fsync.directory(directory);
        }
    }
}
