package dev.quoin.core.etcdformat;

import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.etcd.files.bbolt.BboltException;
import dev.quoin.etcd.files.wal.EtcdWal;
import dev.quoin.etcd.files.wal.WalException;
import dev.quoin.protocol.internal.Metadata;
import dev.quoin.protocol.raft.HardState;
import dev.quoin.protocol.wal.Snapshot;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Provides read-only access to the data directory of a stopped etcd member, for etcd 3.4 to 3.8. Exposes the member's
 * database, and the log entries that the member has not applied.
 */
public final class EtcdDirectory implements Closeable {
    private final EtcdFile database;
    private final EtcdWal log;
    private final Path snap;
    private final long index;
    private final long term;

    private EtcdDirectory(EtcdFile database, EtcdWal log, Path snap, long index, long term) {
        this.database = database;
        this.log = log;
        this.snap = snap;
        this.index = index;
        this.term = term;
    }

    /**
     * Opens a directory.
     *
     * @param walDir the WAL directory, or null for the default location
     * @throws IOException naming the invalid file, page or record
     */
    public static EtcdDirectory open(Path directory, @Nullable Path walDir) throws IOException {
        Path snap = directory.resolve("member").resolve("snap");
        Path db = snap.resolve("db");
        if (!Files.isRegularFile(db)) {
            throw new IOException(directory + ": is not an etcd data directory, expected member/snap/db in it");
        }
        Path wal = walDir == null ? directory.resolve("member").resolve("wal") : walDir;
        if (!Files.isDirectory(wal)) {
            throw new IOException(wal + ": is not a directory, expected etcd's WAL directory");
        }
        FileLocks.requireFree(db);
        WalLocks.acquire(wal).close();
        EtcdWal log = EtcdWal.open(wal);
        EtcdFile database = newest(db, snap, log.newestSnapshot());
        try {
            return opened(database, log, snap, wal);
        } catch (IOException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Opens the newest database file. There are two if the member stopped while it was installing a snapshot. */
    private static EtcdFile newest(Path db, Path snap, @Nullable Snapshot snapshot) throws IOException {
        EtcdFile own = EtcdFile.open(db, 0);
        if (snapshot == null || snapshot.getIndex() <= own.consistentIndex()) {
            return own;
        }
        long applied = own.consistentIndex();
        own.close();
        Path received = snap.resolve("%016x.snap.db".formatted(snapshot.getIndex()));
        if (!Files.isRegularFile(received)) {
            throw new BboltException(
                    db,
                    "has applied entries up to " + applied + ", expected " + snapshot.getIndex()
                            + " according to the WAL");
        }
        return EtcdFile.open(received, 0);
    }

    private static EtcdDirectory opened(EtcdFile database, EtcdWal log, Path snap, Path wal) throws IOException {
        long index = database.consistentIndex();
        if (index > log.lastIndex() && index > 0) {
            throw new WalException(
                    wal,
                    "ends at entry " + log.lastIndex() + ", but the database has applied entry " + index
                            + ", as can happen if etcd crashes: start etcd once in its cluster, stop it after it has"
                            + " caught up, and import again. If the cluster is lost, restore " + database.path()
                            + " as a snapshot, with --skip-hash-check");
        }
        long logged = index == 0 ? 0 : log.term(index);
        long term = logged == 0 ? database.term() : logged;
        if (index > 0 && term == 0) {
            throw new WalException(wal, "does not hold entry " + index + ", expected it: the database has no term");
        }
        return new EtcdDirectory(database, log, snap, index, term);
    }

    public EtcdFile database() {
        return database;
    }

    /** Returns the cluster ID and member ID of the directory. */
    public MemberIdentity identity() throws IOException {
        Metadata owner = log.owner();
        return new MemberIdentity(owner.getClusterID(), owner.getNodeID());
    }

    /** Returns the data directory IDs that an export has left, by member ID. */
    Map<Long, Long> directoryIds() throws IOException {
        Map<Long, Long> ids = new TreeMap<>(database.directoryIds());
        Metadata owner = log.owner();
        if (PrivateFields.isIn(owner)) {
            ids.put(owner.getNodeID(), PrivateFields.fixed64(owner, 0));
        }
        return ids;
    }

    /** Returns the index of the last entry that the database has applied. */
    public long index() {
        return index;
    }

    /** Returns the term of the entry at {@link #index}. */
    public long term() {
        return term;
    }

    /** Returns the Raft configuration that etcd has at {@link #index}. */
    Membership configuration() throws IOException {
        return EtcdConfiguration.of(database, log, snap);
    }

    /** Returns the index of the last log entry. */
    public long lastIndex() {
        return Math.max(index, log.lastIndex());
    }

    /**
     * Returns a one-line description of the torn write at the end of the log, or null if there is none. A torn write is
     * discarded.
     */
    public @Nullable String torn() {
        return log.torn();
    }

    /**
     * Returns the log after the applied index, to initialize a consensus engine.
     *
     * @param configuration the Raft configuration at {@link #index}
     */
    public LogSeed seed(Membership configuration) throws IOException {
        Map<Long, Long> directoryIds = directoryIds();
        HardState state = log.state();
        Iterator<dev.quoin.protocol.raft.Entry> entries = log.entriesAfter(index);
        return new LogSeed(
                new SnapshotMeta(index, term, configuration),
                Math.max(state.getTerm(), term),
                state.getVote(),
                Math.max(state.getCommit(), index),
                new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return entries.hasNext();
                    }

                    @Override
                    public LoggedEntry next() {
                        return EtcdEntries.fromEtcd(entries.next(), directoryIds);
                    }
                });
    }

    @Override
    public void close() throws IOException {
        database.close();
    }
}
