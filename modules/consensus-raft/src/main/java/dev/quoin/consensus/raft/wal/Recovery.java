package dev.quoin.consensus.raft.wal;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a log: scans all segments, verifies every record, indexes the entries, and repairs a torn tail. */
final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
    private static final int WINDOW_BYTES = 256 << 10;

    private final SegmentFiles files;
    private final LogIndex index;
    private final RecordBuffer records = new RecordBuffer();
    private final Deque<OpenSegment> segments = new ArrayDeque<>();
    private HardState hardState = HardState.EMPTY;

    Recovery(SegmentFiles files, LogIndex index) {
        this.files = files;
        this.index = index;
    }

    HardState hardState() {
        return hardState;
    }

    Deque<OpenSegment> segments() {
        return segments;
    }

    RecordBuffer records() {
        return records;
    }

    /**
     * Recovers the log, or creates a new one. All content is durable on return.
     *
     * @throws ClusterException with the file and offset if the log is corrupt
     */
    TailWriter run() throws IOException {
        List<Segment> found = files.find();
        if (found.isEmpty()) {
            index.beginAt(1);
            TailWriter first = files.create(1, 1, records, segment -> {
                segment.start(StartMark.BEGINNING);
                segment.hardState(HardState.EMPTY);
            });
            segments.add(first.segment());
            return first;
        }
        int begin = startOfSequence(found);
        TailWriter tail = readAll(found.subList(begin, found.size()));
        for (Segment remain : found.subList(0, begin)) {
            LOG.info("removing log segment {}, left over from an earlier compaction", remain.path());
            files.disk().delete(remain.path());
        }
        files.disk().syncDirectory(files.directory());
        return tail;
    }

    /**
     * Returns the list index of the first segment after the last gap in the sequence numbers. A gap can appear if a
     * crash undoes the deletion of old segments. The segments before the gap are only leftovers, provided that the
     * segments after the gap hold the complete log.
     */
    static int startOfSequence(List<Segment> found) {
        int begin = found.size() - 1;
        while (begin > 0
                && found.get(begin - 1).sequence() + 1 == found.get(begin).sequence()) {
            begin--;
        }
        return begin;
    }

    private TailWriter readAll(List<Segment> sequence) throws IOException {
        Replay replay =
                new Replay(files.disk().sealing(), index, sequence.getFirst().firstIndex(), false);
        Integer chain = null;
        for (Segment closed : sequence.subList(0, sequence.size() - 1)) {
            chain = readClosed(closed, chain, replay);
        }
        TailWriter tail = readNewest(sequence.getLast(), chain, replay);
        hardState = replay.hardState();
        if (!replay.reachesBeginning()) {
            throw new ClusterException(
                    Reason.CORRUPT,
                    "the log segment before " + sequence.getFirst().path()
                            + " is missing: its entries are still needed");
        }
        return tail;
    }

    private int readClosed(Segment segment, @Nullable Integer chain, Replay replay) throws IOException {
        try (DiskFile file = files.disk().openForRead(segment.path())) {
            SegmentInput in = new SegmentInput(file, WINDOW_BYTES);
            OpenSegment open = open(segment, in, chain);
            SegmentScanner scanner = replay.replay(open, in);
            if (in.skipZeros(scanner.end(), in.size()) < in.size()) {
                throw new CorruptSegmentException(scanner.end(), "no valid record, but more segments follow");
            }
            segments.add(open);
            return scanner.crc();
        } catch (CorruptSegmentException damage) {
            throw damaged(segment.path(), damage);
        }
    }

    private TailWriter readNewest(Segment segment, @Nullable Integer chain, Replay replay) throws IOException {
        DiskFile file = files.disk().open(segment.path());
        try {
            SegmentInput in = new SegmentInput(file, WINDOW_BYTES);
            OpenSegment open = open(segment, in, chain);
            SegmentScanner scanner = replay.replay(open, in);
            repairTail(segment.path(), file, scanner.end(), TailValidator.endOfTorn(in, open.salt(), scanner));
            rewrite(file, in, replay.epochBegin(), scanner.end());
            file.sync();
            segments.add(open);
            int epoch = scanner.syncFollows() ? scanner.epoch() + 1 : scanner.epoch();
            records.continueFrom(open.salt(), scanner.crc(), epoch);
            return files.writer(open, file, records, scanner.end());
        } catch (CorruptSegmentException damage) {
            file.close();
            throw damaged(segment.path(), damage);
        }
    }

    private OpenSegment open(Segment segment, SegmentInput in, @Nullable Integer chain)
            throws IOException, CorruptSegmentException {
        SegmentHeader header = SegmentHeader.read(in);
        if (!header.identity().equals(files.identity())) {
            throw incompatible(foreign(segment.path(), header));
        }
        header.checkPosition(segment, chain);
        return new OpenSegment(segment, header, in.size());
    }

    private void repairTail(Path path, DiskFile file, long end, long tornEnd) throws IOException {
        if (tornEnd == end) {
            return;
        }
        LOG.warn("repaired the torn tail of log segment {} at offset {}: dropped {} bytes", path, end, tornEnd - end);
        for (long at = end; at < tornEnd; at += WINDOW_BYTES) {
            file.write(ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, tornEnd - at)), at);
        }
    }

    /**
     * Writes a range of the file again, with the same contents. After a failed sync, the kernel may mark cached pages
     * as clean although they never reached the disk. Another sync would skip those pages unless they are written again.
     */
    private static void rewrite(DiskFile file, SegmentInput in, long from, long end) throws IOException {
        for (long at = from; at < end; at += WINDOW_BYTES) {
            int length = (int) Math.min(WINDOW_BYTES, end - at);
            file.write(ByteBuffer.wrap(in.copy(at, length)), at);
        }
    }

    private String foreign(Path path, SegmentHeader header) {
        return "log segment %s belongs to cluster %x member %x, but this is cluster %x member %x"
                .formatted(
                        path,
                        header.identity().clusterId(),
                        header.identity().memberId(),
                        files.identity().clusterId(),
                        files.identity().memberId());
    }

    /** Returns the error for a log that may be intact, but needs another key or belongs to another member. */
    static ClusterException incompatible(String message) {
        return new ClusterException(Reason.CORRUPT, message, new ConfigException(message));
    }

    static ClusterException damaged(Path path, CorruptSegmentException damage) {
        if (damage.getCause() instanceof ConfigException) {
            return incompatible("log segment " + path + " needs a later version of Quoin: " + damage.getMessage());
        }
        return new ClusterException(
                Reason.CORRUPT,
                "log segment " + path + " is damaged at offset " + damage.offset() + ": " + damage.getMessage(),
                damage);
    }
}
