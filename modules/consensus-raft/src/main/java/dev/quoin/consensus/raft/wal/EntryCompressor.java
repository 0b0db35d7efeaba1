package dev.quoin.consensus.raft.wal;

import dev.quoin.compress.Compressor;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compresses the entries of a segment as a sequence of streams. A compressed record names the first record of its
 * stream, so {@link EntryExpander} needs no index. Owned by the writer thread; any thread may call {@link #turnOn}.
 */
final class EntryCompressor implements AutoCloseable {
    /** The size of the reference to a stream's first record: its offset (8), and the checksum before it (4). */
    static final int REFERENCE_BYTES = 12;

    /** A new stream starts after this many bytes of entries or of the file. This bounds the work of one read. */
    private static final int STREAM_BYTES = 8 << 20;

    private final Compressor compressor = new Compressor();
    private volatile boolean isOn;
    private @Nullable OpenSegment segment;
    private long streamPosition;
    private int crcBeforeStream;
    private boolean starts;

    void turnOn() {
        isOn = true;
    }

    boolean isOn() {
        return isOn;
    }

    /**
     * Compresses the data of the entry that is about to be written at a position.
     *
     * @return the chunk, which must be written next, or null if the entry should be written as it is
     */
    byte @Nullable [] compress(byte[] data, OpenSegment in, long position) {
        if (!isOn || !in.allowsCompression()) {
            return null;
        }
        if (in != segment || compressor.streamBytes() >= STREAM_BYTES || position - streamPosition >= STREAM_BYTES) {
            segment = in;
            compressor.restart();
        }
        starts = compressor.streamBytes() == 0;
        return compressor.compress(List.of(data), data.length);
    }

    /** Writes the reference for the last chunk, whose record is at a position and follows the given checksum. */
    void putReference(ByteBuffer body, long position, int crcBefore) {
        if (starts) {
            streamPosition = position;
            crcBeforeStream = crcBefore;
        }
        body.putLong(streamPosition).putInt(crcBeforeStream);
    }

    @Override
    public void close() {
        compressor.close();
    }
}
