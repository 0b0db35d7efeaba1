package dev.quoin.log.folder;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32C;

/**
 * The start and end of the log. Writes alternate between two slots in the head file, so a torn write leaves the
 * previous head intact.
 *
 * @param version increases with each write
 * @param first the first position in the log
 * @param last the last position in the log
 * @param segment the first position of the last segment
 * @param size the number of valid bytes in the last segment
 */
record Head(long version, long first, long last, long segment, long size) {
    static final Head EMPTY = new Head(0, 1, 0, 1, 0);

    private static final int BYTES = 5 * Long.BYTES + Integer.BYTES;
    private static final int SLOT_BYTES = 4096;

    /** Reads the newer of the two slots. Returns {@link #EMPTY} if neither is valid. */
    static Head read(FileChannel file) throws IOException {
        Head one = read(file, 0);
        Head other = read(file, SLOT_BYTES);
        return one.version > other.version ? one : other;
    }

    private static Head read(FileChannel file, long at) throws IOException {
        ByteBuffer in = ByteBuffer.allocate(BYTES);
        while (in.hasRemaining() && file.read(in, at + in.position()) >= 0) {}
        if (in.hasRemaining() || in.getInt(BYTES - Integer.BYTES) != sum(in)) {
            return EMPTY;
        }
        in.flip();
        return new Head(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }

    @SuppressWarnings("ByteBufferBackingArray") // Callers pass buffers from ByteBuffer.allocate.
    private static int sum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), 0, BYTES - Integer.BYTES);
        // Invert the checksum, so that an empty file is never mistaken for a valid head.
        return ~(int) crc.getValue();
    }

    /** Writes this head to its slot and syncs the file. */
    void write(FileChannel file) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(BYTES);
        out.putLong(version).putLong(first).putLong(last).putLong(segment).putLong(size);
        out.putInt(sum(out)).flip();
        long at = version % 2 * SLOT_BYTES;
        while (out.hasRemaining()) {
            file.write(out, at + out.position());
        }
        file.force(false);
    }

    Head trimmed(long upTo) {
        return new Head(version + 1, Math.max(first, Math.min(upTo, last) + 1), last, segment, size);
    }
}
