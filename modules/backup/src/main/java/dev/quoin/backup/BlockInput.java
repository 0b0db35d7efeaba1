package dev.quoin.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A stream that is decoded one block at a time. */
abstract class BlockInput extends InputStream {
    private @Nullable ByteBuffer block = ByteBuffer.allocate(0);

    /** Returns the next block, which may be empty, or null at the end. Not called again after it returned null. */
    abstract @Nullable ByteBuffer nextBlock() throws IOException;

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public final int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (block != null && !block.hasRemaining()) {
            block = nextBlock();
        }
        if (block == null) {
            return -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(bytes, offset, count);
        return count;
    }
}
