package dev.quoin.etcd.files.bbolt;

import java.nio.ByteBuffer;

/** Compares and copies the contents of byte buffers. */
final class Bytes {
    private Bytes() {}

    /** Compares the remaining bytes of two buffers in unsigned lexicographic order. */
    static int compare(ByteBuffer a, ByteBuffer b) {
        int i = a.mismatch(b);
        if (i < 0) {
            return 0;
        }
        return i < Math.min(a.remaining(), b.remaining())
                ? Byte.compareUnsigned(a.get(a.position() + i), b.get(b.position() + i))
                : Integer.compare(a.remaining(), b.remaining());
    }

    /** Copies the remaining bytes of a buffer without changing its position. */
    static byte[] copy(ByteBuffer source) {
        byte[] copy = new byte[source.remaining()];
        source.get(source.position(), copy);
        return copy;
    }
}
