package dev.quoin.etcd.files.wal;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.etcd.files.wal.WalFiles.WalFile;
import dev.quoin.protocol.internal.Metadata;
import dev.quoin.protocol.raft.Entry;
import dev.quoin.protocol.raft.HardState;
import dev.quoin.protocol.wal.Record;
import dev.quoin.protocol.wal.Snapshot;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of a stopped etcd member. Opening the log scans all of it, and keeps its metadata, hard state,
 * last index and terms in memory. Entries are not kept, and are read again on demand.
 */
public final class EtcdWal {
    private final Path dir;
    private final List<WalFile> files;
    private final List<Snapshot> snapshots = new ArrayList<>();
    private @Nullable ByteString metadata;
    private final LogExtent extent = new LogExtent();
    private HardState state = HardState.getDefaultInstance();
    private @Nullable String torn;

    private EtcdWal(Path dir, List<WalFile> files) {
        this.dir = dir;
        this.files = files;
    }

    /**
     * Opens a log.
     *
     * @throws IOException if the log is invalid; the message names the file and the record
     */
    public static EtcdWal open(Path dir) throws IOException {
        EtcdWal log = new EtcdWal(dir, WalFiles.in(dir));
        try (WalReader reader = new WalReader(log.files)) {
            for (Record record = reader.next(); record != null; record = reader.next()) {
                log.take(record, reader);
            }
            log.torn = reader.torn();
        }
        if (log.metadata == null) {
            throw new WalException(dir, "has no metadata record, expected one");
        }
        return log;
    }

    private void take(Record record, WalReader reader) throws IOException {
        try {
            switch ((int) record.getType()) {
                case WalFormat.METADATA -> {
                    if (metadata != null && !metadata.equals(record.getData())) {
                        throw reader.here("belongs to another member, expected the member of the preceding records");
                    }
                    metadata = record.getData();
                }
                case WalFormat.ENTRY -> extent.entry(Entry.parseFrom(record.getData()));
                case WalFormat.STATE -> {
                    state = HardState.parseFrom(record.getData());
                    extent.state(state);
                }
                case WalFormat.SNAPSHOT -> {
                    Snapshot snapshot = Snapshot.parseFrom(record.getData());
                    snapshots.add(snapshot);
                    extent.snapshot(snapshot);
                }
                default -> throw reader.here("has type " + record.getType() + ", expected 1 to 5");
            }
        } catch (InvalidProtocolBufferException e) {
            throw reader.here("cannot be decoded, expected etcd's message of type " + record.getType());
        }
    }

    /** Returns the member and cluster IDs. */
    public Metadata owner() throws IOException {
        try {
            return metadata == null ? Metadata.getDefaultInstance() : Metadata.parseFrom(metadata);
        } catch (InvalidProtocolBufferException e) {
            throw new WalException(dir, "has incomplete metadata, expected the member and cluster IDs");
        }
    }

    /** Returns the most recently written term, vote and commit index. */
    public HardState state() {
        return state;
    }

    /**
     * Returns the index of the last entry. If the log continues from a snapshot and has no later entries, returns the
     * snapshot's index. Returns 0 if the log has neither entries nor a snapshot.
     */
    public long lastIndex() {
        return extent.last();
    }

    /** Returns the newest snapshot at or below the commit index, or null. */
    public @Nullable Snapshot newestSnapshot() {
        return snapshots.stream()
                .filter(snapshot -> snapshot.getIndex() <= state.getCommit())
                .reduce((first, second) -> second)
                .orElse(null);
    }

    /** Returns the term of the entry or snapshot at an index, or 0 if there is neither. */
    public long term(long index) {
        long logged = extent.term(index);
        return logged > 0
                ? logged
                : snapshots.stream()
                        .filter(snapshot -> snapshot.getIndex() == index)
                        .mapToLong(Snapshot::getTerm)
                        .findFirst()
                        .orElse(0);
    }

    /** Returns a one-line description of the torn record that was skipped at the end, or null. */
    public @Nullable String torn() {
        return torn;
    }

    /**
     * Reads the entries after the given index, in the order in which they were written. A later entry may therefore
     * override earlier ones. Discarded entries are omitted. An entry counts as discarded if, after it was written, the
     * member installed a received snapshot or truncated the log at or below the given index.
     */
    public Entries entriesAfter(long index) {
        return new Entries(new WalReader(files), index, extent.discarded(index));
    }

    /** An iterator over the entries of a log. */
    public static final class Entries implements Iterator<Entry>, Closeable {
        private final WalReader reader;
        private final long after;
        private long leftOut;
        private @Nullable Entry next;

        private Entries(WalReader reader, long after, long leftOut) {
            this.reader = reader;
            this.after = after;
            this.leftOut = leftOut;
        }

        @Override
        public boolean hasNext() {
            try {
                while (next == null) {
                    Record record = reader.next();
                    if (record == null) {
                        return false;
                    }
                    if (record.getType() == WalFormat.ENTRY && --leftOut < 0) {
                        Entry entry = Entry.parseFrom(record.getData());
                        next = entry.getIndex() > after ? entry : null;
                    }
                }
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Entry next() {
            if (!hasNext() || next == null) {
                throw new NoSuchElementException("the log has no more entries");
            }
            Entry found = next;
            next = null;
            return found;
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }
}
