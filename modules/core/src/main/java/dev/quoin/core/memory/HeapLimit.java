package dev.quoin.core.memory;

import dev.quoin.api.host.Meters;
import dev.quoin.api.internal.HeapAccounts;
import dev.quoin.api.internal.HeapSize;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the heap that long-lived objects use: leases, users and roles, watches, and streams. Thread-safe.
 *
 * <p>These resources share one budget, so a workload that needs only one of them can use most of the heap. Each
 * resource may also grow to a small guaranteed size while the budget is full. A client that creates too many watches
 * therefore cannot keep others from opening a stream to renew their leases.
 *
 * <p>The limit applies only when a request is admitted. It must never affect how a committed entry is applied, because
 * the heap size and the number of watches differ between members.
 */
public final class HeapLimit {
    /** The heap that a member uses without any clients. */
    private static final long BASE_BYTES = 12 << 20;
    /** The heap that the writes in flight use. */
    private static final long IN_FLIGHT_BYTES = 12 << 20;
    /** Each resource is guaranteed the budget divided by this number. */
    private static final int GUARANTEE_DIVISOR = 32;

    private final long budget;
    /** The part of the parent budget that these objects leave free, for new connections and for responses. */
    private final long headroom;

    private final HeapAccounts parent;
    private final List<Resource> resources = new CopyOnWriteArrayList<>();

    /**
     * Creates the limit for a heap of the given size. At least a quarter of the heap remains for other uses.
     *
     * @param storeBytes the heap that writes can fill in the backend
     * @param eventBytes the heap that writes can fill in the queues of watch events
     */
    public HeapLimit(long heapBytes, long storeBytes, long eventBytes, Meters meters) {
        long others = Math.max(heapBytes / 4, storeBytes + eventBytes + IN_FLIGHT_BYTES);
        this.budget = Math.max(heapBytes / 4, heapBytes - others - BASE_BYTES);
        this.headroom = heapBytes / 16;
        long shared = HeapSize.usable(heapBytes) - BASE_BYTES - Math.min(IN_FLIGHT_BYTES, heapBytes / 8) - storeBytes;
        this.parent = heapBytes == Long.MAX_VALUE
                ? HeapAccounts.unlimited()
                : new HeapAccounts(Math.max(shared, budget + heapBytes / 8) + HeapSize.growth(), meters);
    }

    /** Returns the budget that these objects share with requests, responses and events. */
    public HeapAccounts parent() {
        return parent;
    }

    /**
     * Registers a resource.
     *
     * @param name the plural noun for error messages
     * @param usedBytes returns the resource's estimated heap use; must be thread-safe and must not block
     */
    public Resource register(String name, LongSupplier usedBytes) {
        Resource resource = new Resource(name, usedBytes);
        resources.add(resource);
        return resource;
    }

    private long usedBytes() {
        long sum = 0;
        for (Resource resource : resources) {
            sum += resource.usedBytes.getAsLong();
        }
        return sum;
    }

    /** One kind of long-lived object. */
    public final class Resource {
        private final String refusal;
        private final HeapAccounts.Account account;

        private final LongSupplier usedBytes;

        private Resource(String name, LongSupplier usedBytes) {
            this.refusal = EtcdError.REQUEST_TOO_MANY_REQUESTS.text() + ": the member has no memory for more " + name
                    + "; raise --memory";
            this.usedBytes = usedBytes;
            this.account = parent.open(name.replace(' ', '-'), usedBytes);
        }

        /** Returns null if the resource may grow by {@code bytes}, or else the message for the client. */
        public @Nullable String refusal(long bytes) {
            long total = usedBytes.getAsLong() + bytes;
            boolean fits = total <= budget / GUARANTEE_DIVISOR
                    || (usedBytes() + bytes <= budget && account.allows(total + headroom));
            return fits ? null : refusal;
        }

        /**
         * Checks that the resource may grow by {@code bytes}.
         *
         * @throws RequestException if it may not
         */
        public void require(long bytes) {
            String text = refusal(bytes);
            if (text != null) {
                throw new RequestException(EtcdError.REQUEST_TOO_MANY_REQUESTS, text);
            }
        }
    }
}
