package dev.quoin.consensus.raft.peer;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads the output of {@link WireWriter}. Every method throws {@link IllegalArgumentException} if the message is
 * truncated.
 */
final class WireReader {
    private final byte[] message;
    private final int start;
    private final int end;
    private int position;

    /** Creates a reader over an array-backed buffer. */
    WireReader(ByteBuffer message) {
        this.message = message.array();
        this.start = message.arrayOffset() + message.position();
        this.end = start + message.remaining();
        this.position = start;
    }

    int octet() {
        need(1);
        return message[position++] & 0xff;
    }

    boolean flag() {
        int value = octet();
        if (value > 1) {
            throw damaged("flag " + value);
        }
        return value == 1;
    }

    long varint() {
        long value = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            int next = octet();
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw damaged("number too long");
    }

    long fixed() {
        need(Long.BYTES);
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            value |= (long) (message[position++] & 0xff) << shift;
        }
        return value;
    }

    byte[] data() {
        int length = count(1);
        position += length;
        return Arrays.copyOfRange(message, position - length, position);
    }

    /**
     * Reads an element count and checks it against the remaining bytes, so that a corrupt count cannot cause a large
     * allocation.
     */
    int count(int leastBytesEach) {
        long count = varint();
        if (count < 0 || count > (end - position) / leastBytesEach) {
            throw damaged("count " + count);
        }
        return (int) count;
    }

    void end() {
        if (position != end) {
            throw damaged("bytes left over");
        }
    }

    IllegalArgumentException damaged(String what) {
        return new IllegalArgumentException(
                "damaged peer message: " + what + " at byte " + (position - start) + " of " + (end - start));
    }

    private void need(int bytes) {
        if (end - position < bytes) {
            throw damaged("end");
        }
    }
}
