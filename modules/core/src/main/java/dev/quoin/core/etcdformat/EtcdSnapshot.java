package dev.quoin.core.etcdformat;

import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.ClusterVersion;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.store.StoreView;
import dev.quoin.etcd.files.bbolt.BboltStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Streams a member's state to an etcd peer as an etcd database file. The file is generated while it is read, with only
 * a few pages in memory. Used by one thread.
 */
public final class EtcdSnapshot implements SnapshotSource {
    /**
     * The placeholder for a cluster version that has not been set yet. It is reported to peers that run an etcd version
     * before 3.7.
     */
    private static final String NO_VERSION = "3.0.0";

    /**
     * The highest cluster version that is written to a snapshot. This is the oldest etcd version that can run in a
     * cluster with Quoin.
     *
     * <p>During a rollback from Quoin, an older etcd member may already have joined. etcd exits if a database's cluster
     * version is above its own version, so the limit applies to every receiver. The leader later sends the actual
     * cluster version to the members that support that version.
     */
    private static final String MAX_CLUSTER_VERSION = "3.5.0";

    private final SnapshotMeta meta;
    private final StoreView view;
    private final @Nullable String version;
    private @Nullable BboltStream file;
    private @Nullable ByteBuffer chunk;
    private boolean open = true;

    /** Creates a snapshot that takes ownership of the view. */
    public EtcdSnapshot(SnapshotMeta meta, StoreView view) {
        this.meta = meta;
        this.view = view;
        this.version = version(view);
    }

    /**
     * Computes the file layout at the first read, because that scans the whole store. The constructor runs on the raft
     * thread, where the scan would delay heartbeats.
     */
    private BboltStream file() {
        if (file == null) {
            file = new BboltStream(
                    new EtcdView(view, new EtcdView.Position(meta.index(), meta.term()), version).buckets());
        }
        return file;
    }

    private static @Nullable String version(StoreView view) {
        String agreed = ClusterTable.version(view.backend());
        return agreed != null && ClusterVersion.isAbove(agreed, MAX_CLUSTER_VERSION) ? MAX_CLUSTER_VERSION : agreed;
    }

    /**
     * Fills an empty backend with a snapshot that was received from etcd. Also records in the backend that the
     * etcd-compatible state machine rules apply.
     *
     * @param file the snapshot; the caller closes it
     * @throws IOException naming the invalid page or row
     */
    public static void install(EtcdFile file, StorageBackend fresh, SnapshotMeta meta, LongConsumer progress)
            throws IOException {
        Restorer.Target target = new Restorer.Target(meta.index(), meta.term(), 0, null, meta.membership());
        Restorer.run(file, fresh, target, progress);
        StateRules.takeOver(fresh);
    }

    @Override
    public SnapshotMeta meta() {
        return meta;
    }

    /**
     * Returns the members encoded as a v2 store. etcd before 3.7 expects to receive that store before the database
     * file.
     */
    @Override
    public byte[] announcement() {
        return V2Store.of(view.backend(), meta.index(), version == null ? NO_VERSION : version);
    }

    @Override
    public int read(ByteBuffer target) {
        int before = target.remaining();
        while (target.hasRemaining()) {
            ByteBuffer next = chunk == null || !chunk.hasRemaining() ? file().next() : chunk;
            chunk = next;
            if (next == null) {
                break;
            }
            int length = Math.min(target.remaining(), next.remaining());
            target.put(next.slice(next.position(), length));
            next.position(next.position() + length);
        }
        int read = before - target.remaining();
        return read == 0 && before > 0 ? -1 : read;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        if (open) {
            open = false;
            if (file != null) {
                file.close();
            }
            view.close();
        }
    }
}
