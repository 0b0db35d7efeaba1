package dev.quoin.core.etcdformat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.ReadView;
import dev.quoin.core.cluster.Alarms;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.EtcdJson;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import dev.quoin.etcd.files.bbolt.BucketSource;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Presents the store as etcd's ten buckets. */
final class EtcdView {
    private final StoreView store;
    private final ReadView view;
    private final Position position;
    private final @Nullable String version;
    private byte[] directoryIds = Keys.EMPTY;
    private @Nullable ClusterHistory history;
    private boolean withCheckpoints = true;

    /**
     * The store's position in the log.
     *
     * @param index the index of the last applied entry
     * @param term the term of that entry
     */
    record Position(long index, long term) {}

    /**
     * Creates a view.
     *
     * @param version the cluster and storage version to write, or null for the stored version
     */
    EtcdView(StoreView store, Position position, @Nullable String version) {
        this.store = store;
        this.view = store.backend();
        this.position = position;
        this.version = version == null ? ClusterTable.version(view) : version;
    }

    /** Adds the data directory IDs, for a member that may be imported again. */
    EtcdView directoryIds(byte[] row) {
        directoryIds = row;
        return this;
    }

    /** Adds the history ID, which a restore records as its parent. */
    EtcdView withHistory() {
        history = ClusterHistory.of(view);
        return this;
    }

    /** Omits lease checkpoints. By default, etcd never clears one, and limits every renewal to its remaining TTL. */
    EtcdView withoutCheckpoints() {
        withCheckpoints = false;
        return this;
    }

    /**
     * Returns the buckets for a database that etcd runs on. It has no padded versions, because etcd's quota counts
     * them.
     */
    List<BucketSource> buckets() {
        KeyBucket keys = new KeyBucket(store, 0);
        try {
            keys.size();
            return buckets(keys);
        } catch (RuntimeException e) {
            keys.close();
            throw e;
        }
    }

    List<BucketSource> buckets(KeyBucket keys) {
        return List.of(
                keys,
                leases(),
                alarms(),
                cluster(),
                members(),
                removedMembers(),
                TableBucket.same(EtcdBuckets.AUTH, view, Tables.AUTH),
                TableBucket.same(EtcdBuckets.AUTH_USERS, view, Tables.AUTH_USER),
                TableBucket.same(EtcdBuckets.AUTH_ROLES, view, Tables.AUTH_ROLE),
                meta());
    }

    private SmallBucket alarms() {
        SmallBucket bucket = new SmallBucket(EtcdBuckets.ALARM);
        for (AlarmMember alarm : Alarms.list(view, AlarmType.NONE)) {
            bucket.put(alarm.toByteArray(), Keys.EMPTY);
        }
        return bucket;
    }

    private SmallBucket cluster() {
        String target = ClusterTable.downgrade(view);
        SmallBucket bucket = new SmallBucket(EtcdBuckets.CLUSTER)
                .put(EtcdBuckets.DOWNGRADE, EtcdJson.downgrade(target == null ? "" : target));
        if (version != null) {
            bucket.put(EtcdBuckets.CLUSTER_VERSION, version.getBytes(US_ASCII));
        }
        return bucket;
    }

    private SmallBucket members() {
        SmallBucket bucket = new SmallBucket(EtcdBuckets.MEMBERS);
        for (Member member : ClusterTable.members(view)) {
            bucket.put(idText(member.getID()), EtcdJson.member(member));
        }
        return bucket;
    }

    private SmallBucket removedMembers() {
        SmallBucket bucket = new SmallBucket(EtcdBuckets.MEMBERS_REMOVED);
        for (long id : ClusterTable.removed(view)) {
            bucket.put(idText(id), EtcdBuckets.REMOVED);
        }
        return bucket;
    }

    private static byte[] idText(long id) {
        return EtcdBuckets.name(Long.toHexString(id));
    }

    private SmallBucket meta() {
        SmallBucket bucket = new SmallBucket(EtcdBuckets.META)
                .put(EtcdBuckets.CONSISTENT_INDEX, Keys.ofLong(position.index()))
                .put(EtcdBuckets.TERM, Keys.ofLong(position.term()))
                .put(EtcdBuckets.CONF_STATE, EtcdJson.configuration(ClusterTable.configuration(view)));
        if (version != null) {
            bucket.put(EtcdBuckets.STORAGE_VERSION, version.getBytes(US_ASCII));
        }
        if (directoryIds.length > 0) {
            bucket.put(EtcdBuckets.DIRECTORY_IDS, directoryIds);
        }
        if (history != null) {
            bucket.put(EtcdBuckets.HISTORY, Keys.ofLong(history.id()));
        }
        // etcd finishes a scheduled compaction when it starts.
        if (store.compacted() > 0) {
            bucket.put(EtcdBuckets.SCHEDULED_COMPACT, new RevisionKey(store.compacted(), 0, false).encode());
        }
        long done = store.compactedDone();
        if (done > 0) {
            bucket.put(EtcdBuckets.FINISHED_COMPACT, new RevisionKey(done, 0, false).encode());
        }
        return bucket;
    }

    private BucketSource leases() {
        return new TableBucket(
                EtcdBuckets.LEASE, view, Tables.LEASE, (key, row) -> LeaseCodec.toEtcd(key, row, withCheckpoints));
    }
}
