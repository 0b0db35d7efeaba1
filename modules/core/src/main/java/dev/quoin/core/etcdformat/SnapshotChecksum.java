package dev.quoin.core.etcdformat;

import dev.quoin.api.host.DiskFile;
import dev.quoin.etcd.files.bbolt.BboltException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;

/**
 * The SHA-256 that follows the database in a snapshot file. A database is a multiple of 512 bytes, so the file size
 * shows whether a checksum is present.
 */
public final class SnapshotChecksum {
    private static final int BLOCK = 512;
    private static final int BUFFER = 1 << 17;

    private SnapshotChecksum() {}

    /** Returns the size of the file's checksum: 32, or 0 for a copied database file. */
    public static int size(DiskFile file) throws IOException {
        return file.size() % BLOCK == Backup.TRAILER ? Backup.TRAILER : 0;
    }

    /** Returns true if the file has the size of a database, with or without a checksum. */
    public static boolean hasValidSize(DiskFile file) throws IOException {
        return file.size() % BLOCK == size(file);
    }

    /**
     * Verifies a file against its trailing checksum.
     *
     * @param path used in messages
     * @throws ChecksumException if the content does not match the checksum
     */
    public static void verify(Path path, DiskFile file) throws IOException {
        byte[] actual = compute(path, file, file.size() - Backup.TRAILER);
        byte[] expected = trailer(file);
        if (!MessageDigest.isEqual(expected, actual)) {
            throw new ChecksumException(path, expected, actual);
        }
    }

    /** Returns the file's checksum without verifying it. Computes the checksum of a file that has none. */
    public static byte[] of(Path path, DiskFile file) throws IOException {
        return size(file) == 0 ? compute(path, file, file.size()) : trailer(file);
    }

    private static byte[] compute(Path path, DiskFile file, long end) throws IOException {
        MessageDigest digest = Backup.sha256();
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
        for (long read = 0; read < end; ) {
            buffer.clear().limit((int) Math.min(BUFFER, end - read));
            int count = file.read(buffer, read);
            if (count == 0) {
                throw new BboltException(path, "ends at byte " + read + ", expected " + end);
            }
            digest.update(buffer.flip());
            read += count;
        }
        return digest.digest();
    }

    private static byte[] trailer(DiskFile file) throws IOException {
        ByteBuffer trailer = ByteBuffer.allocate(Backup.TRAILER);
        file.read(trailer, file.size() - Backup.TRAILER);
        return trailer.array();
    }
}
