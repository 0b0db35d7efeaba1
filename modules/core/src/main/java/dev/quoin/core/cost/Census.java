package dev.quoin.core.cost;

import dev.quoin.api.host.Agent;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.Call;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.lease.LeaseTable;
import dev.quoin.core.read.Readers;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.watch.WatchLister;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the open watches, the leases and the keys on demand, so that no handler has to keep such counts. Confined to
 * one agent. The watch hub and a reader thread each fill a new summary, and then hand it to that agent.
 */
public final class Census {
    /** The previous counts are used after this time, because the costs are needed most while the disk hangs. */
    static final long TIMEOUT_NANOS = 1_000_000_000L;

    private static final KeyRange ALL_KEYS = new KeyRange(Keys.EMPTY, null, false);
    private static final String WATCH = CostKey.methodName(EtcdMethods.WATCH);

    private final Agent agent;
    private final WatchLister watchLister;
    private final Store store;
    private final Readers readers;
    private final LeaseOwners owners;
    private final DeletionTable deletions;
    private GroupedCosts watches = new GroupedCosts();
    private GroupedCosts leases = new GroupedCosts();
    private long keys;

    /** The number of threads that are counting. No new count begins until all have finished. */
    private int counting;

    /** The tasks that wait for the running count, and for the one after it. */
    private List<Runnable> current = new ArrayList<>();

    private List<Runnable> next = new ArrayList<>();
    private Agent.@Nullable Timer timeout;

    public Census(Agent agent, WatchLister watchLister, Store store, Readers readers, CostTable table) {
        this.agent = agent;
        this.watchLister = watchLister;
        this.store = store;
        this.readers = readers;
        this.owners = table.leases();
        this.deletions = table.deletions();
        if (table.isEnabled()) {
            store.onDeletion(deletions);
        }
    }

    /** Runs a task on the agent after a count that began after this call, or after the timeout. */
    void refresh(Runnable then) {
        next.add(then);
        if (timeout == null) {
            timeout = agent.schedule(TIMEOUT_NANOS, this::giveUp);
        }
        if (counting == 0) {
            begin();
        }
    }

    private void begin() {
        current = next;
        next = new ArrayList<>();
        counting = 2;
        GroupedCosts counted = new GroupedCosts();
        watchLister.forEachStream(
                (call, ranges) -> countWatches(call, ranges, counted), () -> finish(() -> watches = counted));
        if (!readers.offer(this::countStore)) {
            finish(() -> {});
        }
    }

    private static void countWatches(Call call, Iterable<KeyRange> ranges, GroupedCosts rows) {
        String charged = call instanceof CostedCall costed ? costed.chargedUser() : null;
        String user = charged == null ? "" : charged;
        Map<CostKey, Tally> sums = new HashMap<>();
        for (KeyRange range : ranges) {
            CostKey key = CostKey.of(user, call.remoteAddress(), WATCH, range.from(), prefixLength(range));
            sums.computeIfAbsent(key, _ -> new Tally()).add(Measure.WATCHES, 1);
            if (sums.size() == ExpenseBuffer.MAX_ROWS) {
                sums.forEach(rows::add);
                sums.clear();
            }
        }
        sums.forEach(rows::add);
    }

    private static int prefixLength(KeyRange range) {
        byte[] key = range.from();
        byte[] end = range.to();
        if (range.single()) {
            return KeyPrefix.length(key, key.length);
        }
        return end == null ? 0 : KeyPrefix.length(key, KeyPrefix.sharedBytes(key, ByteBuffer.wrap(end), 0, end.length));
    }

    private void countStore() {
        GroupedCosts counted = new GroupedCosts();
        // A lease that is granted after this line is not checked, because the view may be too old to have it.
        LeaseOwners.Snapshot granted = owners.snapshot();
        try (StoreView view = store.openView()) {
            // This needs the owners of the leases that have ended, which the next line forgets.
            deletions.count(view, owners);
            owners.count(granted, id -> LeaseTable.exists(view, id), counted);
            long keyCount = view.count(ALL_KEYS, view.revision());
            finish(() -> {
                leases = counted;
                keys = keyCount;
            });
        } catch (StorageException e) {
            finish(() -> {});
        }
    }

    /** Publishes one thread's result on the agent. Unlike an offer, a timer is never refused. */
    private void finish(Runnable publish) {
        agent.schedule(0, () -> {
            publish.run();
            if (--counting > 0) {
                return;
            }
            release(current);
            if (!next.isEmpty()) {
                begin();
            } else if (timeout != null) {
                timeout.cancel();
                timeout = null;
            }
        });
    }

    private void giveUp() {
        timeout = null;
        release(current);
        release(next);
    }

    private static void release(List<Runnable> tasks) {
        List<Runnable> released = List.copyOf(tasks);
        tasks.clear();
        released.forEach(Runnable::run);
    }

    /** Adds the watches and leases of the last count. */
    void addTo(GroupedCosts rows) {
        rows.addAll(watches);
        rows.addAll(leases);
    }

    long keys() {
        return keys;
    }
}
