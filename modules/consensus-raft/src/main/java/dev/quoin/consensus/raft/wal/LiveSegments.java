package dev.quoin.consensus.raft.wal;

import dev.quoin.api.host.Sealing;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The live segments of a log, oldest first. Owned by the writer thread; any thread may call {@link #bytes} and
 * {@link #tail}.
 */
final class LiveSegments {
    /** Once compression is on, a segment that does not allow it is closed at this size. */
    private static final long UNCOMPRESSED_BYTES = 4 << 20;

    private final SegmentFiles files;
    private final LogOptions options;
    private final Deque<OpenSegment> segments;
    private final RecordBuffer records;
    private volatile TailWriter tail;
    private volatile long closedBytes;

    /**
     * Creates the list.
     *
     * @param segments the recovered segments, ending with the tail
     */
    LiveSegments(
            SegmentFiles files,
            LogOptions options,
            Deque<OpenSegment> segments,
            RecordBuffer records,
            TailWriter tail) {
        this.files = files;
        this.options = options;
        this.segments = segments;
        this.records = records;
        this.tail = tail;
        countBytes();
    }

    /** Returns the writer of the active segment. */
    TailWriter tail() {
        return tail;
    }

    /** Returns the size of all files. */
    long bytes() {
        return closedBytes + tail.segment().bytes();
    }

    /** Returns the free space on the log's volume. */
    long freeBytes() {
        return files.disk().room(files.directory());
    }

    /** Returns the number of closed segments. */
    int closed() {
        return segments.size() - 1;
    }

    /** Returns true if the next batch belongs in a new segment. */
    boolean isFull() {
        long bytes = tail.nextPosition();
        boolean delaysCompression = bytes >= UNCOMPRESSED_BYTES
                && !tail.segment().allowsCompression()
                && files.newVersion() == SegmentHeader.COMPRESSED_VERSION;
        return (bytes >= files.volume().segmentBytes() || delaysCompression) && records.isEmpty();
    }

    EntryCompressor compressor() {
        return files.compressor();
    }

    /**
     * Closes the active segment and starts the next one. The new segment begins with the current {@link StartMark} and
     * hard state.
     */
    void roll(long firstIndex, StartMark start, HardState state) throws IOException {
        tail.end();
        tail = next(firstIndex, segment -> {
            segment.start(start);
            segment.hardState(state);
        });
        segments.add(tail.segment());
        countBytes();
    }

    private TailWriter next(long firstIndex, SegmentFiles.Content content) throws IOException {
        return files.create(tail.segment().sequence() + 1, firstIndex, records, content);
    }

    /** Returns true if all segments match the current encryption and compression settings. */
    boolean fits(Sealing sealing, boolean allowsCompression) {
        return segments.stream()
                .allMatch(segment -> segment.fits(sealing) && (allowsCompression || !segment.allowsCompression()));
    }

    /** Replaces all segments, including obsolete ones, with a single new one. The log must be reopened afterwards. */
    void replace(long firstIndex, SegmentFiles.Content content) throws IOException {
        tail.end();
        next(firstIndex, content).end();
        files.retire(List.copyOf(segments), 0);
    }

    /** Returns how many segments, counting from the oldest, contain only entries up to the given index. */
    int countUpTo(long index) {
        int count = -1;
        for (OpenSegment segment : segments) {
            if (segment.firstIndex() > index + 1) {
                break;
            }
            count++;
        }
        return Math.max(0, count);
    }

    /** Removes the oldest segments from the list without deleting their files. */
    List<OpenSegment> drop(int oldest) {
        List<OpenSegment> dropped = new ArrayList<>(oldest);
        for (int i = 0; i < oldest; i++) {
            dropped.add(segments.removeFirst());
        }
        countBytes();
        return dropped;
    }

    /** Retires the files of dropped segments. If free space allows, some are kept for inspection. */
    void retire(List<OpenSegment> dropped) throws IOException {
        files.volume().checkFreeSpace();
        int kept = files.volume().keptFiles();
        if (!dropped.isEmpty() || kept < options.keptFiles()) {
            files.retire(dropped, kept);
        }
    }

    private void countBytes() {
        closedBytes = segments.stream()
                .filter(segment -> segment != tail.segment())
                .mapToLong(OpenSegment::bytes)
                .sum();
    }
}
