package dev.quoin.core.watch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The ordered events that fall in one watched range during the hub's current turn. The hub reuses instances for other
 * ranges.
 */
final class Selection {
    private static final int FIRST_CAPACITY = 8;
    /** A selection that has grown beyond this capacity is not reused. */
    private static final int KEPT_CAPACITY = 64;
    /** The number of cached deliveries. A few suffice, because watches with equal options are usually adjacent. */
    private static final int KNOWN_DELIVERIES = 4;

    private @Nullable SharedRevision[] revisions = new SharedRevision[FIRST_CAPACITY];
    private int[] events = new int[FIRST_CAPACITY];
    private int size;
    private final List<Delivery> deliveries = new ArrayList<>(1);

    void add(SharedRevision revision, int event) {
        if (size == events.length) {
            revisions = Arrays.copyOf(revisions, size * 2);
            events = Arrays.copyOf(events, size * 2);
        }
        revisions[size] = revision;
        events[size++] = event;
    }

    /**
     * Returns the events for a watch of this range. Watches with the same position and options share the result.
     *
     * @return null if there are no events for the watch
     */
    @Nullable
    Delivery of(Watcher watcher) {
        int from = firstFrom(watcher.next);
        for (int i = 0; i < deliveries.size(); i++) {
            Delivery known = deliveries.get(i);
            if (known.suits(from, watcher.options())) {
                return known.size() == 0 ? null : known;
            }
        }
        Delivery delivery = select(from, watcher.options());
        if (deliveries.size() == KNOWN_DELIVERIES) {
            deliveries.removeFirst();
        }
        deliveries.add(delivery);
        return delivery.size() == 0 ? null : delivery;
    }

    /** Returns the index of the first event at or after a revision. */
    private int firstFrom(long revision) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Objects.requireNonNull(revisions[middle]).revision() < revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private Delivery select(int from, Watcher.Options options) {
        SharedRevision[] wanted = new SharedRevision[size - from];
        int[] eventIndexes = new int[size - from];
        int count = 0;
        for (int i = from; i < size; i++) {
            SharedRevision revision = Objects.requireNonNull(revisions[i]);
            if (options.wants(revision.events().get(events[i]).deletion())) {
                wanted[count] = revision;
                eventIndexes[count++] = events[i];
            }
        }
        return new Delivery(from, options, wanted, eventIndexes, count);
    }

    /** Empties the selection, and returns false if it is too large to reuse. */
    boolean clear() {
        Arrays.fill(revisions, 0, size, null);
        size = 0;
        deliveries.clear();
        return events.length <= KEPT_CAPACITY;
    }
}
