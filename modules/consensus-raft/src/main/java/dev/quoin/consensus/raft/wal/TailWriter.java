package dev.quoin.consensus.raft.wal;

import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Seal;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Appends records to the newest segment. Each batch is buffered, written together and synced once. Not thread-safe. */
final class TailWriter {
    private final OpenSegment segment;
    private final DiskFile file;
    private final LogVolume volume;
    private final int growthBytes;
    private final RecordBuffer records;
    private final EntryCompressor compressor;
    private long end;
    private boolean unsynced;

    /** Creates a writer that continues after the segment's last valid record. */
    TailWriter(
            OpenSegment segment,
            DiskFile file,
            LogVolume volume,
            int growthBytes,
            RecordBuffer records,
            EntryCompressor compressor,
            long end) {
        this.segment = segment;
        this.file = file;
        this.volume = volume;
        this.growthBytes = growthBytes;
        this.records = records;
        this.compressor = compressor;
        this.end = end;
    }

    OpenSegment segment() {
        return segment;
    }

    /** Returns the offset of the next record. */
    long nextPosition() {
        return end + records.bytes();
    }

    /** Returns the checksum of the last finished record. */
    int chain() {
        return records.chain();
    }

    /** Appends an entry and returns the offset of its record. */
    long entry(Entry entry) throws IOException {
        byte[] chunk =
                entry.type() == EntryType.NORMAL ? compressor.compress(entry.data(), segment, nextPosition()) : null;
        if (chunk != null) {
            return compressedEntry(entry, chunk);
        }
        Seal seal = segment.seal();
        byte[] data = seal == null || entry.data().length == 0 ? entry.data() : seal.seal(entry.index(), entry.data());
        ByteBuffer body = records.begin(
                (byte) (RecordHeader.ENTRY + entry.type().code()), RecordHeader.ENTRY_PREFIX + data.length);
        long position = nextPosition() - RecordHeader.BYTES;
        body.putLong(entry.index()).putLong(entry.term()).put(data);
        writeIfFull();
        return position;
    }

    private long compressedEntry(Entry entry, byte[] chunk) throws IOException {
        long position = nextPosition();
        ByteBuffer body = records.begin(
                RecordHeader.COMPRESSED_ENTRY,
                RecordHeader.ENTRY_PREFIX + EntryCompressor.REFERENCE_BYTES + chunk.length);
        body.putLong(entry.index()).putLong(entry.term());
        compressor.putReference(body, position, records.chain());
        body.put(chunk);
        writeIfFull();
        return position;
    }

    void hardState(HardState state) throws IOException {
        ByteBuffer body = records.begin(RecordHeader.HARD_STATE, 3 * Long.BYTES);
        body.putLong(state.term()).putLong(state.vote()).putLong(state.commit());
        writeIfFull();
    }

    /** Appends the encryption header that applies to the entries written after it. */
    void seal(Seal seal) throws IOException {
        byte[] header = seal.header();
        records.begin(RecordHeader.SEAL, header.length).put(header);
        writeIfFull();
    }

    void start(StartMark mark) throws IOException {
        mark.encode(records.begin(RecordHeader.START, mark.encodedBytes()));
        writeIfFull();
    }

    /** Writes the buffered records. If {@code sync} is set, makes them and all earlier writes durable. */
    void flush(boolean sync) throws IOException {
        boolean marked = records.finish(sync);
        write();
        if (sync && unsynced) {
            file.sync();
            unsynced = false;
            if (marked) {
                records.nextEpoch();
            }
        }
    }

    /** Syncs the segment, truncates the file after its last record, and closes it. */
    void end() throws IOException {
        flush(true);
        file.setSize(end);
        segment.setBytes(end);
        file.close();
    }

    void close() throws IOException {
        file.close();
    }

    private void writeIfFull() throws IOException {
        if (records.isFull()) {
            write();
        }
    }

    private void write() throws IOException {
        ByteBuffer finished = records.finished();
        int length = finished.remaining();
        if (length == 0) {
            return;
        }
        grow(end + length);
        put(finished);
        records.removeFinished();
        end += length;
        unsynced = true;
    }

    private void put(ByteBuffer finished) throws IOException {
        while (true) {
            try {
                file.write(finished, end);
                return;
            } catch (IOException e) {
                volume.freeSpaceAfter(e);
                finished.rewind();
            }
        }
    }

    /**
     * Extends the file and syncs the new size. This happens before records are written to the added space, so that no
     * record can extend past the end of the file after a crash.
     */
    private void grow(long needed) throws IOException {
        if (needed > segment.bytes()) {
            long size = (needed / growthBytes + 1) * growthBytes;
            extend(size);
            file.sync();
            segment.setBytes(size);
            volume.checkFreeSpace();
        }
    }

    private void extend(long size) throws IOException {
        while (true) {
            try {
                file.setSize(size);
                return;
            } catch (IOException e) {
                volume.freeSpaceAfter(e);
            }
        }
    }
}
