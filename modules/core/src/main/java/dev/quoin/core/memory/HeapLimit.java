package dev.quoin.core.memory;

import dev.quoin.api.host.Meters;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.support.HeapSize;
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

    /** The largest replication window of the consensus engine. */
    private static final long MAX_WINDOW_BYTES = 16 << 20;
    /** Reading and compressing an entry for a peer takes two more copies of the largest request. */
    private static final long COPY_BYTES = 3 << 20;
    /** Peers that keep up share their entries, so a larger cluster needs no larger reserve. */
    private static final int MAX_RESERVED_PEERS = 3;

    private final long budget;
    /** The part of the parent budget that these objects leave free, for new connections and for responses. */
    private final long headroom;

    private final long bytesPerPeer;
    /** Leaves a quarter of the heap to clients, whatever the backend needs. */
    private final long maxReplicationBytes;

    /** The most that these objects and the reserve for replication may hold together. */
    private final long maxHeldBytes;

    private volatile long replicationBytes;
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
        long fixed = Math.min(BASE_BYTES, heapBytes / 3) + Math.min(IN_FLIGHT_BYTES, heapBytes / 8);
        long shared = HeapSize.usable(heapBytes) - fixed - storeBytes;
        long spare = Math.max(0, shared - heapBytes / 4) + HeapSize.growth();
        long limit = heapBytes / 4 + spare;
        this.parent = heapBytes == Long.MAX_VALUE ? HeapAccounts.unlimited() : new HeapAccounts(limit, meters);
        // The accounts' set-asides take about 1/8 of the parent budget.
        this.maxHeldBytes = limit - limit / 8 - headroom;
        this.bytesPerPeer = Math.min(MAX_WINDOW_BYTES, heapBytes / 16) + COPY_BYTES;
        this.maxReplicationBytes = heapBytes == Long.MAX_VALUE ? 0 : spare;
        parent.open("replication", this::reservedBytes);
    }

    /**
     * Reserves heap for the entries on their way to and from other members. Replication cannot be refused, so the
     * reserve counts as used even while it is empty.
     */
    public void reserveForPeers(int peers) {
        // A follower holds the entries that it receives, and those that it applies.
        int windows = peers == 0 ? 0 : Math.clamp(peers, 2, MAX_RESERVED_PEERS);
        replicationBytes = Math.min(maxReplicationBytes, windows * bytesPerPeer);
    }

    /** Objects that were admitted before the member had peers shrink the reserve, and do not lock out clients. */
    private long reservedBytes() {
        long wanted = replicationBytes;
        return wanted == 0 ? 0 : Math.clamp(maxHeldBytes - usedBytes(), 0, wanted);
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
            if (total <= budget / GUARANTEE_DIVISOR) {
                return null;
            }
            long objects = usedBytes() + bytes;
            boolean keepsReserve = replicationBytes == 0 || objects + replicationBytes <= maxHeldBytes;
            return objects <= budget && keepsReserve && account.allows(total + headroom) ? null : refusal;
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
