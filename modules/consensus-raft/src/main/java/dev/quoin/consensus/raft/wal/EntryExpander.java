package dev.quoin.consensus.raft.wal;

import dev.quoin.compress.Chunks;
import dev.quoin.compress.Decompressor;
import java.io.IOException;
import java.util.zip.DataFormatException;
import org.jspecify.annotations.Nullable;

/**
 * Decodes compressed entries. An entry depends on all earlier compressed records of its stream, including those of
 * overridden entries. This class remembers the last decoded record, so that consecutive reads decode each record once.
 * Not thread-safe.
 */
final class EntryExpander {
    private static final int CHUNK_AT = RecordHeader.ENTRY_PREFIX + EntryCompressor.REFERENCE_BYTES;

    private @Nullable Decompressor decompressor;
    private @Nullable Decoded last;

    /** The last record that the decompressor got, with the offsets of its stream, of itself and of its end. */
    private record Decoded(OpenSegment segment, long stream, long position, long end, int crc, byte[] data) {}

    /** Returns the data of the compressed entry at which {@code entry} stands. */
    byte[] expand(OpenSegment segment, SegmentInput in, SegmentScanner entry)
            throws IOException, CorruptSegmentException {
        requireChunk(entry);
        long stream = entry.bodyLong(RecordHeader.ENTRY_PREFIX);
        if (stream < SegmentHeader.BYTES || stream > entry.position()) {
            throw new CorruptSegmentException(entry.position(), "a compressed entry names an invalid stream");
        }
        Decoded known = last;
        SegmentScanner scanner;
        if (known == null || known.segment != segment || known.stream != stream || known.position > entry.position()) {
            int crcBefore = entry.bodyInt(RecordHeader.ENTRY_PREFIX + Long.BYTES);
            scanner = new SegmentScanner(in, segment.salt(), stream, crcBefore);
        } else if (known.position < entry.position()) {
            scanner = new SegmentScanner(in, segment.salt(), known.end, known.crc);
        } else {
            return known.data;
        }
        last = null;
        while (scanner.end() <= entry.position() && scanner.advance()) {
            if (scanner.type() == RecordHeader.COMPRESSED_ENTRY) {
                byte[] data = decode(scanner);
                if (scanner.position() == entry.position()) {
                    last = new Decoded(segment, stream, scanner.position(), scanner.end(), scanner.crc(), data);
                    return data;
                }
            }
        }
        throw new CorruptSegmentException(
                scanner.end(), "no valid record in the compressed stream of entry " + entry.bodyLong(0));
    }

    private byte[] decode(SegmentScanner record) throws IOException, CorruptSegmentException {
        requireChunk(record);
        if (decompressor == null) {
            decompressor = new Decompressor();
        }
        try {
            return decompressor.decompress(record.bodyFrom(CHUNK_AT), Chunks.MAX_MESSAGE_BYTES);
        } catch (DataFormatException e) {
            throw new CorruptSegmentException(record.position(), String.valueOf(e.getMessage()));
        }
    }

    private static void requireChunk(SegmentScanner record) throws CorruptSegmentException {
        if (record.bodyLength() < CHUNK_AT) {
            throw new CorruptSegmentException(record.position(), "a compressed entry is too short");
        }
    }

    /** Frees all memory. The next call decodes its stream from the start. */
    void release() {
        last = null;
        if (decompressor != null) {
            decompressor.close();
            decompressor = null;
        }
    }
}
