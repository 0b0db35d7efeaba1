package dev.quoin.backend.mapdb;

import dev.quoin.backend.support.StorageErrors;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The root of one committed state. It is stored twice, in two of the file's first four pages.
 *
 * @param sequence the state number; its lowest bit selects the pair of pages that holds the superblock
 * @param length the number of logical pages that MapDB addresses
 * @param appliedIndex the state's applied index
 * @param copiedPages the number of file pages in use after the trees were last copied to reclaim space, or 0 if they
 *     have never been copied
 * @param directories the locations of the page table's directories, encoded as page table entries
 */
record Superblock(long sequence, long length, long appliedIndex, long copiedPages, long[] directories) {
    private static final long MAGIC = 0x51756f696e4d6170L; // "QuoinMap"
    private static final int FORMAT = 1;
    private static final int HEADER = 64;
    private static final int CRC_AT = PageFile.SIZE - Integer.BYTES;
    /** The number of page table directories that fit in a superblock. Each directory maps 1 GiB of pages. */
    static final int MAX_DIRECTORIES = (CRC_AT - HEADER) / Long.BYTES;

    ByteBuffer write() {
        ByteBuffer page = ByteBuffer.allocate(PageFile.SIZE)
                .putLong(MAGIC)
                .putInt(FORMAT)
                .putInt(directories.length)
                .putLong(sequence)
                .putLong(length)
                .putLong(appliedIndex)
                .putLong(copiedPages);
        page.position(HEADER);
        for (long directory : directories) {
            page.putLong(directory);
        }
        return page.putInt(
                        CRC_AT, PageFile.checksum(page.duplicate().position(0).limit(CRC_AT)))
                .clear();
    }

    /** Returns null if the page is not a valid superblock. */
    static @Nullable Superblock read(Path file, ByteBuffer page) {
        int crc = PageFile.checksum(page.duplicate().position(0).limit(CRC_AT));
        if (page.getLong(0) != MAGIC || page.getInt(CRC_AT) != crc) {
            return null;
        }
        if (page.getInt(8) != FORMAT) {
            throw StorageErrors.incompatible(
                    file + ": format " + page.getInt(8) + " is not supported; expected format " + FORMAT);
        }
        long[] directories = new long[page.getInt(12)];
        for (int i = 0; i < directories.length; i++) {
            directories[i] = page.getLong(HEADER + i * Long.BYTES);
        }
        return new Superblock(page.getLong(16), page.getLong(24), page.getLong(32), page.getLong(40), directories);
    }
}
