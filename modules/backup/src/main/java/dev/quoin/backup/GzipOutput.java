package dev.quoin.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/** Compresses an object as a gzip file whose header holds the format version and the object's name. */
final class GzipOutput extends OutputStream {
    /** The magic number, the deflate method, and the flags for a name and a comment. */
    static final byte[] MAGIC = {0x1f, (byte) 0x8b, 8, 0x18, 0, 0, 0, 0, 0, (byte) 0xff};

    static final String FORMAT = "quoin-archive 1";

    private static final int BLOCK_BYTES = 32 << 10;

    /**
     * If compression saves less than 25% of a block, this many following blocks are stored uncompressed. Deflating
     * random or encrypted values would cost more CPU than the rest of the backup.
     */
    private static final int STORED_BLOCKS = 63;

    private final OutputStream target;
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
    private final CRC32 crc = new CRC32();
    private final byte[] block = new byte[BLOCK_BYTES];
    private final byte[] output = new byte[2 * BLOCK_BYTES];
    private int size;
    private int blocksToStore;

    GzipOutput(String name, OutputStream target) throws IOException {
        this.target = target;
        target.write(MAGIC);
        target.write((name + "\0" + FORMAT + "\0").getBytes(US_ASCII));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int count = Math.min(length - done, BLOCK_BYTES - size);
            System.arraycopy(bytes, offset + done, block, size, count);
            size += count;
            done += count;
            if (size == BLOCK_BYTES) {
                endBlock();
            }
        }
    }

    private void endBlock() throws IOException {
        crc.update(block, 0, size);
        deflater.setLevel(blocksToStore > 0 ? Deflater.NO_COMPRESSION : Deflater.BEST_SPEED);
        // A new level takes effect in a call of its own. Otherwise the old level would apply to this block.
        int written = drain();
        deflater.setInput(block, 0, size);
        do {
            written += drain();
        } while (!deflater.needsInput());
        if (blocksToStore > 0) {
            blocksToStore--;
        } else if (written > size / 4 * 3) {
            blocksToStore = STORED_BLOCKS;
        }
        size = 0;
    }

    private int drain() throws IOException {
        int count = deflater.deflate(output, 0, output.length, Deflater.SYNC_FLUSH);
        target.write(output, 0, count);
        return count;
    }

    /** Writes the end of the file. Without it, readers reject the object as truncated. */
    void finish() throws IOException {
        endBlock();
        deflater.finish();
        while (!deflater.finished()) {
            drain();
        }
        target.write(ByteBuffer.allocate(2 * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt((int) crc.getValue())
                .putInt((int) deflater.getBytesRead())
                .array());
    }

    @Override
    public void close() {
        deflater.end();
    }
}
