package dev.quoin.consensus.sharedlog.place;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The log's wrapped keys, as a file or a snapshot holds them. Until the first rotation, that is the bare header of the
 * only key, which earlier releases understand.
 *
 * @param generation the generation of the newest key, or -1 if there is no key
 * @param headers the keys, newest first
 */
record WrappedKeys(long generation, List<byte[]> headers) {
    /** "QLK" and the version. */
    private static final int MAGIC = 0x514c4b01;

    private static final int CHECKED_FROM = 2 * Integer.BYTES;
    private static final int HEAD = CHECKED_FROM + Long.BYTES;

    byte[] encode() {
        if (generation <= 0) {
            return headers.isEmpty() ? new byte[0] : headers.getFirst();
        }
        byte[] bytes = new byte
                [HEAD
                        + headers.stream()
                                .mapToInt(header -> Integer.BYTES + header.length)
                                .sum()];
        ByteBuffer out = ByteBuffer.wrap(bytes).putInt(MAGIC).putInt(0).putLong(generation);
        headers.forEach(header -> out.putInt(header.length).put(header));
        out.putInt(Integer.BYTES, checksum(bytes));
        return bytes;
    }

    static WrappedKeys decode(Path where, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length < HEAD || in.getInt() != MAGIC) {
            return new WrappedKeys(0, List.of(bytes));
        }
        if (in.getInt() != checksum(bytes)) {
            throw new ClusterException(Reason.CORRUPT, where + " is damaged");
        }
        long generation = in.getLong();
        List<byte[]> headers = new ArrayList<>();
        while (in.hasRemaining()) {
            headers.add(new byte[in.getInt()]);
            in.get(headers.getLast());
        }
        return new WrappedKeys(generation, headers);
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, CHECKED_FROM, bytes.length - CHECKED_FROM);
        return (int) crc.getValue();
    }
}
