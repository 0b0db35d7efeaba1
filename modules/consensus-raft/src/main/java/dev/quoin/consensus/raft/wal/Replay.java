package dev.quoin.consensus.raft.wal;

import dev.quoin.api.host.Sealing;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Replays the records of all segments in order to rebuild the log's index and hard state. */
final class Replay {
    /** An upper bound on indexes, low enough that arithmetic on them cannot overflow. */
    private static final long MAX_INDEX = 1L << 62;

    private final Sealing sealing;
    private final LogIndex index;
    private final boolean includeCompacted;
    private final PointSelector points = new PointSelector();
    private HardState hardState = HardState.EMPTY;
    private StartMark start = StartMark.BEGINNING;
    private long lowest;
    private long epochBegin;

    /**
     * Creates a replay.
     *
     * @param includeCompacted whether to include compacted entries that are still on disk
     */
    Replay(Sealing sealing, LogIndex index, long firstIndex, boolean includeCompacted) {
        this.sealing = sealing;
        this.index = index;
        this.includeCompacted = includeCompacted;
        this.lowest = firstIndex;
        index.beginAt(firstIndex);
    }

    /** Returns the latest hard state. */
    HardState hardState() {
        return hardState;
    }

    /** Returns the offset of the first record that is not known to be synced. The offset refers to the last segment. */
    long epochBegin() {
        return epochBegin;
    }

    /** Returns true if all entries after the start mark are present. */
    boolean reachesBeginning() {
        return lowest <= start.index() + 1;
    }

    /** Replays all valid records of a segment and returns the scanner, positioned at their end. */
    SegmentScanner replay(OpenSegment segment, SegmentInput in) throws IOException, CorruptSegmentException {
        requireIndex(0, segment.firstIndex(), 1);
        SegmentScanner scanner = new SegmentScanner(in, segment.salt(), SegmentHeader.BYTES, segment.salt());
        epochBegin = SegmentHeader.BYTES;
        int epoch = 0;
        while (scanner.advance()) {
            if (scanner.epoch() != epoch) {
                epoch = scanner.epoch();
                epochBegin = scanner.position();
            }
            replay(segment, scanner);
        }
        if (scanner.end() == SegmentHeader.BYTES) {
            throw new CorruptSegmentException(SegmentHeader.BYTES, "the segment has no valid first record");
        }
        if (index.lastIndex() < index.start().index()) {
            throw new CorruptSegmentException(scanner.position(), "the log ends before its start");
        }
        return scanner;
    }

    private void replay(OpenSegment segment, SegmentScanner scanner) throws IOException, CorruptSegmentException {
        byte type = scanner.type();
        if (RecordHeader.isEntry(type)) {
            entry(segment, scanner);
        } else if (type == RecordHeader.HARD_STATE) {
            requireBody(scanner, 3 * Long.BYTES);
            hardState =
                    new HardState(scanner.bodyLong(0), scanner.bodyLong(Long.BYTES), scanner.bodyLong(2 * Long.BYTES));
        } else if (type == RecordHeader.START) {
            start(decodeStart(scanner));
        } else if (type == RecordHeader.SEAL) {
            openSeal(segment, scanner.bodyFrom(0));
        } else {
            throw new CorruptSegmentException(scanner.position(), "unknown record type " + type);
        }
    }

    private static StartMark decodeStart(SegmentScanner scanner) throws IOException, CorruptSegmentException {
        try {
            StartMark mark =
                    StartMark.decode(ByteBuffer.wrap(scanner.bodyFrom(0)).order(ByteOrder.LITTLE_ENDIAN));
            requireIndex(scanner.position(), mark.index(), 0);
            return mark;
        } catch (BufferUnderflowException e) {
            throw tooShort(scanner);
        }
    }

    private static void requireBody(SegmentScanner scanner, int bytes) throws CorruptSegmentException {
        if (scanner.bodyLength() < bytes) {
            throw tooShort(scanner);
        }
    }

    private static CorruptSegmentException tooShort(SegmentScanner scanner) {
        return new CorruptSegmentException(scanner.position(), "a record of type " + scanner.type() + " is too short");
    }

    private static void requireIndex(long offset, long value, long lowest) throws CorruptSegmentException {
        if (value < lowest || value > MAX_INDEX) {
            throw new CorruptSegmentException(offset, "index " + Long.toUnsignedString(value) + " is out of range");
        }
    }

    private void openSeal(OpenSegment segment, byte[] sealHeader) {
        try {
            segment.openSeal(sealing, sealHeader);
        } catch (IOException e) {
            throw Recovery.incompatible(String.valueOf(e.getMessage()));
        }
    }

    private void entry(OpenSegment segment, SegmentScanner scanner) throws IOException, CorruptSegmentException {
        requireBody(scanner, RecordHeader.ENTRY_PREFIX);
        long entryIndex = scanner.bodyLong(0);
        requireIndex(scanner.position(), entryIndex, 1);
        if (entryIndex > index.lastIndex() + 1) {
            throw new CorruptSegmentException(
                    scanner.position(), "entry " + entryIndex + " follows entry " + index.lastIndex());
        }
        lowest = Math.min(lowest, entryIndex);
        index.placed(
                entryIndex,
                scanner.bodyLong(Long.BYTES),
                RecordHeader.entryType(scanner.type()),
                points.next(entryIndex, segment, scanner.position(), scanner.crcBefore()));
    }

    /**
     * Applies a start mark if it is newer than the current one. Marks can repeat, because every segment begins with a
     * copy of the mark that was current when the segment was created.
     */
    private void start(StartMark mark) {
        if (mark.index() > start.index()) {
            start = mark;
            if (mark.replaces()) {
                lowest = mark.index() + 1;
                points.interrupt();
            }
            if (mark.replaces() || !includeCompacted || mark.index() > index.lastIndex()) {
                index.startAt(mark);
            }
        }
    }
}
