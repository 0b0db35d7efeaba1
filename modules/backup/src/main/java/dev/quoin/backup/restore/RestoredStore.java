package dev.quoin.backup.restore;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.apply.AheadMark;
import dev.quoin.core.cluster.Alarms;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.KeyScan;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.RecoveryMark;
import dev.quoin.core.store.RevisionBump;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.RangeResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Objects;

/** Operations on a backend that no member is using, such as one after a {@link Replay}. */
public final class RestoredStore {
    private static final int PAGE_BYTES = 1 << 20;
    private static final byte[] KUBERNETES = "/registry/".getBytes(US_ASCII);

    private final StorageBackend backend;

    /** Wraps a backend that nothing else uses. */
    public RestoredStore(StorageBackend backend) {
        this.backend = backend;
    }

    /**
     * Prepares the store for a new cluster, and syncs it. Removes the alarms, because they name members that no longer
     * exist and would block all writes.
     *
     * @param bumpRevision the amount added to the revision; if positive, all history is marked as compacted
     */
    public void finish(long bumpRevision) {
        try (WriteTxn txn = backend.begin()) {
            Alarms.list(txn, AlarmType.NONE).forEach(alarm -> txn.delete(Tables.ALARM, Alarms.row(alarm)));
            if (bumpRevision > 0) {
                RevisionBump.add(txn, bumpRevision);
            }
            txn.commit(backend.appliedIndex());
        }
        backend.sync();
    }

    /**
     * Durably makes the state of a stopped member that is alone in its cluster supersede its log. Returns the revision
     * of the last bump.
     *
     * @param amount the amount added to the revision; if positive, all history is marked as compacted
     */
    public long bumpAfterLog(long amount, long lastLogIndex) {
        long revision;
        try (WriteTxn txn = backend.begin()) {
            if (amount > 0) {
                RevisionBump.add(txn, amount);
            }
            revision = RevisionBump.read(txn);
            AheadMark.commitAfterLog(txn, lastLogIndex);
        }
        backend.sync();
        return revision;
    }

    /** Returns the revision. */
    public long revision() {
        return Store.open(backend).revision();
    }

    /** Durably makes the cluster raise its revision to the clock before it serves this restored state. */
    public void markRecovered() {
        Store store = Store.open(backend);
        long id;
        try (ReadView view = backend.openView()) {
            id = Objects.requireNonNull(ClusterHistory.of(view)).id();
        }
        RecoveryMark.write(store, id | 1);
    }

    /** Returns true if the cluster had a {@code CORRUPT} alarm at this point. */
    public boolean hasCorruptAlarm() {
        try (ReadView view = backend.openView()) {
            return !Alarms.list(view, AlarmType.CORRUPT).isEmpty();
        }
    }

    /** Returns true if the store has keys under the default prefix of Kubernetes. */
    public boolean holdsKubernetes() {
        try (StoreView view = Store.open(backend).openView();
                KeyScan scan = view.scan(range(KUBERNETES), view.revision())) {
            return scan.next();
        }
    }

    /**
     * Writes the keys under a prefix in ascending order, as length-delimited {@code RangeResponse} messages. All but
     * the last message have {@code more} set.
     */
    public void writeKeys(byte[] prefix, long clusterId, OutputStream out) throws IOException {
        try (StoreView view = Store.open(backend).openView();
                KeyScan scan = view.sweep(range(prefix), view.revision())) {
            RangeResponse.Builder page = RangeResponse.newBuilder();
            page.getHeaderBuilder().setClusterId(clusterId).setRevision(view.revision());
            long bytes = 0;
            while (scan.next()) {
                bytes += scan.record().remaining();
                page.addKvs(KeyValue.parseFrom(Keys.copy(scan.record())));
                if (bytes > PAGE_BYTES) {
                    page.setMore(true).build().writeDelimitedTo(out);
                    page.clearKvs();
                    bytes = 0;
                }
            }
            page.setMore(false).build().writeDelimitedTo(out);
        }
    }

    private static KeyRange range(byte[] prefix) {
        for (int i = prefix.length - 1; i >= 0; i--) {
            if (prefix[i] != (byte) 0xff) {
                byte[] end = Arrays.copyOf(prefix, i + 1);
                end[i]++;
                return new KeyRange(prefix, end, false);
            }
        }
        return new KeyRange(prefix, null, false);
    }
}
