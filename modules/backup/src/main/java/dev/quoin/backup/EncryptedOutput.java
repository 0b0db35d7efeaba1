package dev.quoin.backup;

import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Encrypts an object in chunks, with a key of its own. The key is bound to the object's name, and each chunk to its
 * position. An empty chunk marks the end.
 */
final class EncryptedOutput extends OutputStream {
    static final byte[] MAGIC = {'Q', 'A', 'E', 1};
    static final int CHUNK_BYTES = 64 << 10;

    private final DataOutputStream target;
    private final Seal seal;
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    private long number;

    EncryptedOutput(String name, Sealing sealing, OutputStream target) throws IOException {
        this.target = new DataOutputStream(target);
        this.seal = sealing.create(name);
        target.write(MAGIC);
        frame(seal.header());
    }

    private void frame(byte[] bytes) throws IOException {
        target.writeInt(bytes.length);
        target.write(bytes);
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (!chunk.hasRemaining()) {
                endChunk();
            }
            int count = Math.min(length - done, chunk.remaining());
            chunk.put(bytes, offset + done, count);
            done += count;
        }
    }

    private void endChunk() throws IOException {
        byte[] plain = new byte[chunk.flip().remaining()];
        chunk.get(plain).clear();
        frame(seal.seal(number++, plain));
    }

    /** Writes the remaining bytes and the end mark. */
    void finish() throws IOException {
        if (chunk.position() > 0) {
            endChunk();
        }
        endChunk();
    }
}
