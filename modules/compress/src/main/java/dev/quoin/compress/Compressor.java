package dev.quoin.compress;

import com.github.luben.zstd.EndDirective;
import com.github.luben.zstd.ZstdCompressCtx;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Turns messages into the chunks of a stream. It skips small messages, and pauses while the data does not compress, so
 * that encrypted values cost almost nothing. Its native memory, about 3 MiB, is allocated for the first chunk. Not
 * thread-safe.
 */
public final class Compressor implements AutoCloseable {
    /** Below this size, the fixed cost of a chunk outweighs the bytes that it saves. */
    private static final int MIN_MESSAGE_BYTES = 512;

    /** The amount of input after which the ratio is judged. */
    private static final int SAMPLE_BYTES = 512 << 10;

    private static final int MIN_RATIO = 2;

    /** After a sample with a lower ratio, this amount of input is skipped. */
    private static final int PAUSE_BYTES = 32 << 20;

    private static final int LEVEL = 1;

    /** The default table of this level is too small to find matches across the whole window. */
    private static final int HASH_LOG = 17;

    private @Nullable Stream stream;
    private boolean starts = true;
    private long streamBytes;
    private long sampleInput;
    private long sampleOutput;
    private long pausedBytes;

    /** Creates a compressor whose first chunk starts a stream. */
    public Compressor() {}

    /**
     * Compresses a message. The decompressor must get every chunk that this method returns, in order.
     *
     * @param parts the message, in pieces
     * @param bytes the total size of the pieces
     * @return the chunk, or null if the message should be sent as it is
     */
    public byte @Nullable [] compress(List<byte[]> parts, int bytes) {
        if (bytes < MIN_MESSAGE_BYTES || bytes > Chunks.MAX_MESSAGE_BYTES || !Chunks.isAvailable()) {
            return null;
        }
        if (pausedBytes > 0) {
            pausedBytes -= bytes;
            return null;
        }
        if (stream == null) {
            stream = new Stream();
        }
        byte[] chunk = stream.chunk(parts, bytes, starts);
        starts = false;
        streamBytes += bytes;
        judge(bytes, chunk.length);
        return chunk;
    }

    private void judge(int input, int output) {
        sampleInput += input;
        sampleOutput += output;
        if (sampleInput >= SAMPLE_BYTES) {
            pausedBytes = sampleOutput * MIN_RATIO > sampleInput ? PAUSE_BYTES : 0;
            sampleInput = 0;
            sampleOutput = 0;
        }
    }

    /** Makes the next chunk start a new stream, so that it can be decoded without the earlier ones. */
    public void restart() {
        starts = true;
        streamBytes = 0;
    }

    /** Returns the total size of the messages in the current stream. */
    public long streamBytes() {
        return streamBytes;
    }

    /** Frees the native memory. A later chunk starts a new stream. */
    @Override
    public void close() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
        restart();
    }

    /** The native state. */
    private static final class Stream {
        private final ZstdCompressCtx context = new ZstdCompressCtx();
        private final Arena arena = Arena.ofShared();
        private final ByteBuffer input = arena.allocate(Chunks.BUFFER_BYTES).asByteBuffer();
        private final ByteBuffer output = arena.allocate(Chunks.BUFFER_BYTES).asByteBuffer();
        private final CRC32C crc = new CRC32C();

        byte[] chunk(List<byte[]> parts, int bytes, boolean starts) {
            if (starts) {
                context.reset();
                context.setLevel(LEVEL).setWindowLog(Chunks.WINDOW_LOG).setHashLog(HASH_LOG);
            }
            crc.reset();
            input.clear();
            output.clear().position(Chunks.HEADER_BYTES);
            ByteBuffer spilled = null;
            for (int i = 0; i < parts.size(); i++) {
                byte[] part = parts.get(i);
                crc.update(part);
                for (int at = 0; at < part.length; ) {
                    if (!input.hasRemaining()) {
                        spilled = feed(EndDirective.CONTINUE, spilled, bytes);
                    }
                    int length = Math.min(part.length - at, input.remaining());
                    input.put(part, at, length);
                    at += length;
                }
            }
            byte[] chunk = collect(feed(EndDirective.FLUSH, spilled, bytes));
            ByteBuffer.wrap(chunk)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .put(starts ? Chunks.STARTS : 0)
                    .putInt(bytes)
                    .putInt((int) crc.getValue());
            return chunk;
        }

        /** Compresses the input buffer. Returns the heap buffer that holds the output that did not fit, if any. */
        private @Nullable ByteBuffer feed(EndDirective end, @Nullable ByteBuffer spilled, int messageBytes) {
            input.flip();
            boolean isDone = false;
            while (!isDone) {
                if (!output.hasRemaining()) {
                    spilled = spilled == null ? ByteBuffer.allocate((int) Chunks.maxChunkBytes(messageBytes)) : spilled;
                    spilled.put(output.flip());
                    output.clear();
                }
                boolean isFlushed = context.compressDirectByteBufferStream(output, input, end);
                isDone = !input.hasRemaining() && (isFlushed || end == EndDirective.CONTINUE);
            }
            input.clear();
            return spilled;
        }

        @SuppressWarnings("ByteBufferBackingArray") // The buffer comes from ByteBuffer.allocate.
        private byte[] collect(@Nullable ByteBuffer spilled) {
            if (spilled != null) {
                spilled.put(output.flip());
                return Arrays.copyOf(spilled.array(), spilled.position());
            }
            byte[] chunk = new byte[output.position()];
            output.get(0, chunk);
            return chunk;
        }

        void close() {
            context.close();
            arena.close();
        }
    }
}
