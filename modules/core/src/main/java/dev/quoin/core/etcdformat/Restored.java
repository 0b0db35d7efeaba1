package dev.quoin.core.etcdformat;

import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.ImportMark;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.Member;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** Builds the initial state of a member of a new cluster from a backup. All members build the same state. */
public final class Restored {
    private static final long TERM = 1;

    private Restored() {}

    /**
     * Fills a backend as if the founding members had already been added.
     *
     * @param bumpRevision the amount added to the current revision; if positive, all history is marked as compacted
     * @param progress receives the number of bytes read so far
     */
    public static void fill(
            EtcdFile file, StorageBackend backend, InitialMembers founders, long bumpRevision, LongConsumer progress)
            throws IOException {
        Restorer.Target target = new Restorer.Target(founders.changes().size(), TERM, bumpRevision, founders.members());
        Restorer.run(file, backend, target, progress);
    }

    /**
     * Returns the history of a cluster that is restored from a snapshot. It depends on everything that makes the
     * restored states differ, and on nothing that differs between the members of one restore.
     *
     * @param checksum the result of {@link SnapshotChecksum#of}
     */
    public static ClusterHistory history(EtcdFile file, byte[] checksum, long clusterId, long bumpRevision)
            throws IOException {
        MessageDigest digest = Backup.sha256();
        digest.update(checksum);
        digest.update(Keys.ofLong(clusterId));
        digest.update(Keys.ofLong(bumpRevision));
        return new ClusterHistory(ByteBuffer.wrap(digest.digest()).getLong(), true, file.historyId());
    }

    /**
     * Durably sets the index of a restored state, and returns the member's log. The log omits the entries that add the
     * founding members, and starts after them. This forces the leader to send a snapshot to any member that joins
     * later. If the log started at index 1, such a member would only replay the log and would never get the restored
     * state.
     *
     * <p>A founder's log has one entry of term 1 for each member, and its next entry has a later term. A state of term
     * 1 at that next index therefore matches no founder's log. If it did, log matching (Raft thesis, section 3.5) would
     * take the founder's empty store for the restored state, and the leader would send no snapshot.
     *
     * @param sharedLog true if the members share one log. They then match no logs, and need the same index as members
     *     that an earlier release restored
     */
    public static LogSeed seed(StorageBackend backend, InitialMembers founders, boolean sharedLog) {
        long index = founders.changes().size() + (sharedLog ? 0L : 1L);
        try (WriteTxn txn = backend.begin()) {
            txn.commit(index);
        }
        backend.sync();
        Set<Long> voters = founders.members().stream().map(Member::getID).collect(Collectors.toSet());
        Membership all = new Membership(voters, Set.of(), Set.of(), Set.of(), false);
        return new LogSeed(new SnapshotMeta(index, TERM, all), TERM, 0, index, Collections.emptyIterator());
    }

    /**
     * Returns an empty log for a member that switches to another consensus engine. Such a member keeps its state but
     * not its old log.
     */
    public static LogSeed emptyLog(StorageBackend backend) {
        Store.Pinned pinned = Store.open(backend).pin();
        try (StoreView view = pinned.view()) {
            long index = pinned.appliedIndex();
            SnapshotMeta state = new SnapshotMeta(index, view.term(), ClusterTable.configuration(view.backend()));
            return new LogSeed(state, view.term(), 0, index, Collections.emptyIterator());
        }
    }

    /**
     * Fills a backend with the state of an etcd member that is migrating to Quoin and stays in its cluster. Returns
     * that member's log.
     */
    public static LogSeed takeOver(EtcdDirectory etcd, StorageBackend backend, LongConsumer progress)
            throws IOException {
        Membership configuration = etcd.configuration();
        Restorer.Target target = new Restorer.Target(etcd.index(), etcd.term(), 0, null, configuration);
        Restorer.run(etcd.database(), backend, target, progress);
        long member = etcd.identity().memberId();
        long directoryId = etcd.directoryIds().getOrDefault(member, 0L);
        if (directoryId != 0) {
            try (WriteTxn txn = backend.begin()) {
                ClusterTable.directoryId(txn, member, directoryId);
                txn.commit(backend.appliedIndex());
            }
        }
        StateRules.takeOver(backend);
        ImportMark.write(backend, etcd.lastIndex());
        return etcd.seed(configuration);
    }

    /** Makes a state readable. Writes only if the state needs a recovery or a conversion. */
    public static void recover(StorageBackend backend) {
        Store.open(backend);
    }
}
