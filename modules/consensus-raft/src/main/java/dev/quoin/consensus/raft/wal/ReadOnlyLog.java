package dev.quoin.consensus.raft.wal;

import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.consensus.LoggedEntry.Kind;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a log. The view can be used while the member that owns the log is running. It shows the entries
 * that {@link Recovery} would find, but repairs nothing. It also shows the entries of any obsolete segments that are
 * still on disk.
 *
 * <p>The view first scans the files to locate the entries that have not been overwritten. It then reads those entries
 * in index order.
 */
public final class ReadOnlyLog implements LogReader {
    private static final int WINDOW_BYTES = 256 << 10;
    private static final long BATCH_BYTES = 1 << 20;

    private final Path directory;
    private final LogIndex index = new LogIndex(0);
    private final HeldFiles files;
    private final EntryReader reader;
    private final ChangeReader changes;
    private HardState state = HardState.EMPTY;
    private @Nullable ClusterException damage;

    /** Decodes the membership changes in an entry. */
    public interface ChangeReader {
        /** Returns the changes in an entry; empty if it has none or is corrupt. */
        List<MemberChange> changesIn(Entry entry);
    }

    private ReadOnlyLog(Path directory, HeldFiles files, ChangeReader changes) {
        this.directory = directory;
        this.changes = changes;
        this.files = files;
        this.reader = new EntryReader(segment -> files.view(segment.sequence()), index);
    }

    /**
     * Opens the log in a directory.
     *
     * @throws ClusterException {@code IO} if there is no log or its files cannot be read
     */
    public static ReadOnlyLog open(Disk disk, Path directory, ChangeReader changes) {
        try {
            List<Segment> found = SegmentFiles.list(disk, directory);
            if (found.isEmpty()) {
                throw new ClusterException(Reason.IO, "there is no log in " + directory);
            }
            List<Segment> sequence = found.subList(Recovery.startOfSequence(found), found.size());
            ReadOnlyLog log = new ReadOnlyLog(directory, new HeldFiles(disk, sequence), changes);
            try {
                log.walk(sequence, disk.sealing());
            } catch (IOException | ClusterException e) {
                log.close();
                throw e;
            }
            return log;
        } catch (IOException e) {
            throw failed(directory, e);
        }
    }

    private void walk(List<Segment> sequence, Sealing sealing) throws IOException {
        Replay replay = new Replay(sealing, index, sequence.getFirst().firstIndex(), true);
        Segment at = sequence.getFirst();
        try {
            Integer chain = null;
            for (Segment segment : sequence) {
                at = segment;
                chain = walk(segment, segment == sequence.getLast(), chain, replay);
            }
            if (!replay.reachesBeginning()) {
                damage = new ClusterException(
                        Reason.CORRUPT,
                        "the log segment before " + sequence.getFirst().path()
                                + " is missing: its entries are still needed");
            }
        } catch (CorruptSegmentException found) {
            damage = Recovery.damaged(at.path(), found);
        }
        state = replay.hardState();
    }

    /** Replays and validates one segment. Returns the checksum of its last record. */
    private int walk(Segment segment, boolean newest, @Nullable Integer chain, Replay replay)
            throws IOException, CorruptSegmentException {
        SegmentInput in = new SegmentInput(files.view(segment.sequence()), WINDOW_BYTES);
        SegmentHeader header = SegmentHeader.read(in);
        header.checkPosition(segment, chain);
        OpenSegment open = new OpenSegment(segment, header, in.size());
        SegmentScanner scanner = replay.replay(open, in);
        if (newest) {
            validateTail(open, in, scanner);
        } else if (in.skipZeros(scanner.end(), in.size()) < in.size()) {
            throw new CorruptSegmentException(scanner.end(), "no valid record, but more segments follow");
        }
        return scanner.crc();
    }

    /**
     * Validates the end of the newest segment, allowing for a concurrent writer. If the writer appends between two
     * reads of the file, this reader sees a gap followed by data, which looks like corruption. This method therefore
     * reads the gap again. If the gap now holds a valid record, no error is reported, and the view shows the log as it
     * was before the concurrent write.
     */
    private void validateTail(OpenSegment tail, SegmentInput in, SegmentScanner scanner)
            throws IOException, CorruptSegmentException {
        try {
            TailValidator.endOfTorn(in, tail.salt(), scanner);
        } catch (CorruptSegmentException found) {
            SegmentInput afresh = new SegmentInput(files.view(tail.sequence()), WINDOW_BYTES);
            if (!new SegmentScanner(afresh, tail.salt(), scanner.end(), scanner.crc()).advance()) {
                throw found;
            }
        }
    }

    @Override
    public long commitIndex() {
        return state.commit();
    }

    @Override
    public long term() {
        return state.term();
    }

    @Override
    public long vote() {
        return state.vote();
    }

    @Override
    public void forEach(Consumer<LoggedEntry> visitor) {
        long end = index.lastIndex() + 1;
        try {
            for (long next = Math.max(index.start().index() + 1, index.lowestPoint()); next < end; ) {
                List<Entry> batch = reader.read(next, end, BATCH_BYTES);
                for (Entry entry : batch) {
                    visitor.accept(logged(entry));
                }
                next += batch.size();
            }
        } catch (IOException e) {
            throw failed(directory, e);
        } catch (CorruptSegmentException found) {
            throw reader.damaged(found);
        }
    }

    private LoggedEntry logged(Entry entry) {
        Kind kind = entry.type() == EntryType.NORMAL ? Kind.COMMAND : Kind.MEMBER_CHANGES;
        return new LoggedEntry(entry.index(), entry.term(), kind, changes.changesIn(entry), entry.data());
    }

    @Override
    public Optional<ClusterException> damage() {
        return Optional.ofNullable(damage);
    }

    @Override
    public void close() {
        try {
            files.close();
        } catch (IOException e) {
            throw failed(directory, e);
        }
    }

    private static ClusterException failed(Path directory, IOException cause) {
        return new ClusterException(
                Reason.IO, "cannot read the log in " + directory + ": " + cause.getMessage(), cause);
    }
}
