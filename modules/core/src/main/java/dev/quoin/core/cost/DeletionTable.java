package dev.quoin.core.cost;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.core.store.DeletionListener;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.cost.KeyDeletion;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Records which keys the member deletes during the current minute, and whether their prefixes have shrunk. It observes
 * the store and not the calls, so it also sees expired leases and the clients of other members. Thread-safe; the store
 * is never read under the lock, which the apply thread takes.
 */
final class DeletionTable implements DeletionListener {
    private static final long YOUNG_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A past count may scan the prefix, so it is limited to this multiple of the deletions that caused it. */
    private static final int MAX_REMAINING_FACTOR = 4;

    /** The store's recent revisions, oldest first. Keys that were created after the first one are young. */
    @GuardedBy("this")
    private final Deque<Sample> samples = new ArrayDeque<>();

    /** The revision that was applied last, which may be unfinished. */
    @GuardedBy("this")
    private DeletedKeys revision = new DeletedKeys();

    /** The finished revisions since the last count. The end of a minute leaves them to the next minute. */
    @GuardedBy("this")
    private DeletionGroups uncounted = new DeletionGroups();

    @GuardedBy("this")
    private DeletionGroups minute = new DeletionGroups();

    /** The result of the last count of {@link #minute}. */
    @GuardedBy("this")
    private List<KeyDeletion> counted = List.of();

    /** True from the start of a count until its result is known. */
    @GuardedBy("this")
    private boolean isCounting;

    private record Sample(long nanoTime, long revision) {}

    /** Records the store's current revision. Must be called every few seconds. */
    synchronized void sample(long nanoTime, long current) {
        if (samples.isEmpty() || nanoTime - samples.getLast().nanoTime >= SAMPLE_NANOS) {
            samples.add(new Sample(nanoTime, current));
            while (nanoTime - samples.getFirst().nanoTime > YOUNG_NANOS) {
                samples.remove();
            }
        }
    }

    @Override
    public synchronized void deleted(byte[] key, long at, long createRevision, long lease) {
        if (at != revision.firstRevision()) {
            finishRevision();
        }
        revision.add(key, at, !samples.isEmpty() && createRevision > samples.getFirst().revision, lease);
    }

    @GuardedBy("this")
    private void finishRevision() {
        if (revision.keys() > 0) {
            uncounted.add(revision);
            revision = new DeletedKeys();
        }
    }

    /** Counts the keys of the prefixes with the most deletions. Blocks on the store. */
    void count(StoreView view, LeaseOwners owners) {
        Map<KeyDeletion, Long> leases = new LinkedHashMap<>();
        synchronized (this) {
            if (revision.firstRevision() <= view.revision()) {
                finishRevision();
            }
            isCounting = true;
            minute.add(uncounted);
            uncounted = new DeletionGroups();
            minute.largest().forEach(keys -> leases.put(keys.describe().build(), keys.firstLease()));
        }
        List<KeyDeletion> result = leases.entrySet().stream()
                .filter(group -> group.getKey().getFirstRevision() <= view.revision())
                .map(group -> {
                    KeyDeletion.Builder deletion = group.getKey().toBuilder();
                    owners.owner(group.getValue())
                            .ifPresent(
                                    owner -> deletion.setLeaseUser(owner.user()).setLeaseClient(owner.client()));
                    return withCounts(deletion, view);
                })
                .toList();
        synchronized (this) {
            counted = result;
            isCounting = false;
        }
    }

    private static KeyDeletion withCounts(KeyDeletion.Builder deletion, StoreView view) {
        KeyRange range = KeyRange.ofPrefix(deletion.getPrefix().toByteArray());
        long before = deletion.getFirstRevision() - 1;
        deletion.setKeysAfter(view.count(range, view.revision()));
        if (before >= view.compacted() && deletion.getKeysAfter() <= MAX_REMAINING_FACTOR * deletion.getKeys()) {
            deletion.setKeysBefore(view.count(range, before));
        }
        return deletion.build();
    }

    /**
     * Returns the result of the last count, and begins the next minute if {@code endsMinute} is true. If the count is
     * late, as after a huge deletion, the next minute takes over all deletions.
     */
    synchronized List<KeyDeletion> read(boolean endsMinute) {
        if (endsMinute && isCounting) {
            return List.of();
        }
        List<KeyDeletion> result = counted;
        if (endsMinute) {
            minute = new DeletionGroups();
            counted = List.of();
        }
        return result;
    }
}
