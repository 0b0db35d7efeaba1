package dev.quoin.seal;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.Arrays;

/** Writes an encrypted file sequentially, in the format that {@link SealedFile} reads. Not thread-safe. */
public final class SealedOutput {
    private final WritableByteChannel target;
    private final Seal seal;
    private final ByteBuffer block = ByteBuffer.allocate(SealedFile.BLOCK_BYTES);
    private long number;

    private SealedOutput(WritableByteChannel target, Seal seal) {
        this.target = target;
        this.seal = seal;
    }

    /**
     * Starts an encrypted file by writing its header.
     *
     * @param target the destination, which the caller must sync and close
     * @param keyFile the master key file, whose first key is used
     * @throws IOException if the write fails, or if the key file is unusable, in which case the message names it
     */
    public static SealedOutput begin(WritableByteChannel target, Path keyFile) throws IOException {
        try {
            return begin(target, KeySealing.on(KeySource.file(keyFile)));
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Starts an encrypted file with keys that are already loaded. */
    public static SealedOutput begin(WritableByteChannel target, Sealing keys) throws IOException {
        SealedOutput output = new SealedOutput(target, keys.create(SealedFile.OWNER));
        byte[] header = output.seal.header();
        output.append(ByteBuffer.allocate(SealedFile.HEAD_BYTES + header.length)
                .putLong(SealedFile.MAGIC)
                .putInt(SealedFile.VERSION)
                .putInt(header.length)
                .put(header)
                .flip());
        return output;
    }

    /** Writes all remaining bytes of the buffer. */
    public void write(ByteBuffer content) throws IOException {
        while (content.hasRemaining()) {
            if (!block.hasRemaining()) {
                end(number);
            }
            int length = Math.min(content.remaining(), block.remaining());
            block.put(content.slice(content.position(), length));
            content.position(content.position() + length);
        }
    }

    /** Writes the final block. Without it, readers reject the file as truncated. */
    public void finish() throws IOException {
        end(number + SealedFile.LAST);
    }

    private void end(long place) throws IOException {
        append(ByteBuffer.wrap(seal.seal(place, Arrays.copyOf(block.array(), block.position()))));
        block.clear();
        number++;
    }

    private void append(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            target.write(bytes);
        }
    }
}
