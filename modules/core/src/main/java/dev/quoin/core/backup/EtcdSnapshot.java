package dev.quoin.core.backup;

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
import org.jspecify.annotations.Nullable;

/**
 * A member's whole state on its way to an etcd: as etcd's database file, written while it is read, with memory for a
 * few pages. Used by one thread.
 */
public final class EtcdSnapshot implements SnapshotSource {
    /** What an etcd before 3.7 is told of a cluster that has no version yet. */
    private static final String NO_VERSION = "3.0.0";

    /**
     * An etcd ends itself over a database whose cluster has a higher version than its own, and on the way back from
     * Quoin an earlier one may be there already. So all get the lowest version that may share a cluster; the leader
     * tells those the right one that can bear it.
     */
    private static final String MOST = "3.5.0";

    private final SnapshotMeta meta;
    private final StoreView view;
    private final @Nullable String version;
    private final BboltStream file;
    private @Nullable ByteBuffer piece;
    private boolean open = true;

    /** Over a view, which it closes in the end. */
    public EtcdSnapshot(SnapshotMeta meta, StoreView view) {
        this.meta = meta;
        this.view = view;
        this.version = version(view);
        this.file = new BboltStream(
                new EtcdView(view, new EtcdView.Position(meta.index(), meta.term()), version).buckets());
    }

    private static @Nullable String version(StoreView view) {
        String agreed = ClusterTable.version(view.backend());
        return agreed != null && ClusterVersion.isAbove(agreed, MOST) ? MOST : agreed;
    }

    /**
     * Fills an empty backend with the state that came from an etcd, which is under etcd's rules.
     *
     * @param file is closed by who opened it
     * @throws IOException naming the page or the row that is not as expected
     */
    public static void install(EtcdFile file, StorageBackend fresh, SnapshotMeta meta) throws IOException {
        Restorer.Target target = new Restorer.Target(meta.index(), meta.term(), 0, null, meta.membership());
        Restorer.run(file, fresh, target, bytes -> {});
        StateRules.takeOver(fresh);
    }

    @Override
    public SnapshotMeta meta() {
        return meta;
    }

    /** An etcd before 3.7 wants the members as a tree of version 2 ahead of the file. */
    @Override
    public byte[] announcement() {
        return V2Store.of(view.backend(), meta.index(), version == null ? NO_VERSION : version);
    }

    @Override
    public int read(ByteBuffer target) {
        int before = target.remaining();
        while (target.hasRemaining()) {
            ByteBuffer next = piece == null || !piece.hasRemaining() ? file.next() : piece;
            piece = next;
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
            file.close();
            view.close();
        }
    }
}
