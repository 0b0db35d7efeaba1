package dev.quoin.consensus.sharedlog.record;

import java.nio.ByteBuffer;

/** Variable-length integers: 7 bits per byte, least significant first. */
final class Varint {
    private static final int BITS = 7;
    private static final int MORE = 0x80;

    private Varint() {}

    static int size(long value) {
        return Math.max(1, (Long.SIZE - Long.numberOfLeadingZeros(value) + BITS - 1) / BITS);
    }

    static void put(ByteBuffer out, long value) {
        long rest = value;
        while ((rest & -MORE) != 0) {
            out.put((byte) (rest | MORE));
            rest >>>= BITS;
        }
        out.put((byte) rest);
    }

    /**
     * Reads a number.
     *
     * @throws java.nio.BufferUnderflowException if the input is truncated
     */
    static long get(ByteBuffer in) {
        long value = 0;
        int shift = 0;
        byte next;
        do {
            next = in.get();
            value |= (long) (next & MORE - 1) << shift;
            shift += BITS;
        } while (next < 0 && shift < Long.SIZE);
        return value;
    }
}
