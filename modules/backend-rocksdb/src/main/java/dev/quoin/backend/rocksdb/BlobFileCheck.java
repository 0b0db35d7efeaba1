package dev.quoin.backend.rocksdb;

import dev.quoin.backend.support.StorageErrors;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Verifies a blob file in one sequential pass. RocksDB's own verification skips blob files, and reading their values
 * through a cursor would cost a seek for each.
 *
 * <p>A file has a header, records and a footer, with little-endian numbers. A record has the key size, the value size
 * and an expiry time (8 bytes each), a checksum of those, a checksum of the key and the value, and then both.
 */
final class BlobFileCheck {
    private static final int MAGIC = 0x248f37;
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 30;
    private static final int RECORD_HEAD_BYTES = 32;
    private static final int FOOTER_BYTES = 32;
    private static final int BUFFER_BYTES = 256 << 10;

    /** RocksDB rotates a CRC-32C and adds this constant before it stores it. */
    private static final int CRC_MASK = 0xa282ead8;

    private BlobFileCheck() {}

    static void verify(Path file) {
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
            long left = Files.size(file) - HEADER_BYTES - FOOTER_BYTES;
            require(left >= 0, file);
            ByteBuffer header = read(in, HEADER_BYTES);
            require(header.getInt() == MAGIC && header.getInt() == VERSION, file);
            long records = 0;
            for (; left > 0; records++) {
                ByteBuffer head = read(in, RECORD_HEAD_BYTES);
                long size = head.getLong() + head.getLong();
                left -= RECORD_HEAD_BYTES + size;
                require(hasChecksumAt(head, 3 * Long.BYTES) && size >= 0 && left >= 0, file);
                CRC32C crc = new CRC32C();
                for (long rest = size; rest > 0; rest -= BUFFER_BYTES) {
                    crc.update(read(in, (int) Math.min(rest, BUFFER_BYTES)));
                }
                require(masked(crc) == head.getInt(RECORD_HEAD_BYTES - Integer.BYTES), file);
            }
            ByteBuffer footer = read(in, FOOTER_BYTES);
            require(footer.getInt() == MAGIC && footer.getLong() == records, file);
            require(hasChecksumAt(footer, FOOTER_BYTES - Integer.BYTES), file);
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    private static ByteBuffer read(DataInputStream in, int size) throws IOException {
        byte[] bytes = new byte[size];
        in.readFully(bytes);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static boolean hasChecksumAt(ByteBuffer bytes, int offset) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(0, offset));
        return masked(crc) == bytes.getInt(offset);
    }

    private static int masked(CRC32C crc) {
        return Integer.rotateRight((int) crc.getValue(), 15) + CRC_MASK;
    }

    private static void require(boolean intact, Path file) {
        if (!intact) {
            throw StorageErrors.corrupt(file, "damaged");
        }
    }
}
