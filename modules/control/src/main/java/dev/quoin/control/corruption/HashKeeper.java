package dev.quoin.control.corruption;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.store.KeyHash;
import dev.quoin.core.store.Orphans;
import dev.quoin.core.store.ScanChecksum;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes hashes of this member's keys for comparison with its peers. Hashing reads the whole store, so hashes are
 * computed one at a time on a dedicated thread, and callers poll for the result. The last 10 are cached. Thread-safe.
 */
public final class HashKeeper implements AutoCloseable {
    static final String RPC_METHOD = "compact-hash";
    static final String SCAN_METHOD = "scan-checksum";

    private static final Logger LOG = LoggerFactory.getLogger(HashKeeper.class);
    private static final int KEPT = 10;
    private static final int INBOX = 16;
    /** The hash of an idle store is computed again after this time, because the data may have been damaged since. */
    private static final long IDLE_EXPIRY_NANOS = 60_000_000_000L;

    private final Store store;
    private final Host host;
    private final Agent agent;
    private final Consumer<KeyHash.Result> compactions;
    private final Map<HashPoint, Known> known = new LinkedHashMap<>();
    /** The last generation that was found without orphans. Confined to the agent. */
    private int withoutOrphans = -1;

    private @Nullable HashPoint computing;
    /** The last compaction whose hash is known here. */
    private @Nullable HashPoint lastCompaction;

    private long lastNanos;
    private long lastEndedAt;
    /** Incremented whenever the state is replaced. */
    private volatile int generation;

    private volatile boolean closed;

    /**
     * A computed hash.
     *
     * @param hasOrphans true if the store had {@link Orphans}, so that the hash may differ from that of any healthy
     *     peer
     */
    private record Known(KeyHash.Result result, boolean hasOrphans) {}

    /** Starts the thread. */
    public HashKeeper(Host host, Store store) {
        this(host, store, hash -> {});
    }

    /**
     * Starts the thread.
     *
     * @param compactions receives the hash computed for each compaction
     */
    public HashKeeper(Host host, Store store, Consumer<KeyHash.Result> compactions) {
        this.host = host;
        this.store = store;
        this.compactions = compactions;
        this.agent = host.startAgent("hash", INBOX, () -> {});
    }

    /**
     * Registers the handler for hash requests from peers.
     *
     * @param isDetached true while this member does not follow the cluster's log. It then reports no hash, because an
     *     alarm would stop the writes of the members that do
     * @param applied returns the engine's applied index
     */
    public void respond(PeerHub peers, BooleanSupplier isDetached, LongSupplier applied) {
        for (String method : List.of(RPC_METHOD, SCAN_METHOD)) {
            peers.respond(method, (request, respond) -> {
                HashPoint point = HashPoint.decode(request);
                peers.calledByMember();
                boolean lacksPoint = point.revision() > store.revision() || point.compacted() > store.compacted();
                // Otherwise the caller's check and this member's first election would wait for each other.
                if (isDetached.getAsBoolean() || (lacksPoint && peers.awaitsCheckOfPeer())) {
                    respond.failed(new ClusterException(
                            ClusterException.Reason.REJECTED, "this member does not follow the log"));
                } else {
                    HashReply reply = query(method.equals(SCAN_METHOD) ? point.ofScan() : point);
                    if (reply.state() == HashReply.State.PENDING) {
                        reply = new HashReply(HashReply.State.PENDING, (int) applied.getAsLong());
                    } else if (method.equals(RPC_METHOD) && !isComparable(point)) {
                        reply = HashReply.GONE;
                    }
                    respond.done(reply.encode());
                }
            });
        }
    }

    /**
     * Starts to compute the hash for a compaction. Called before history is compacted up to {@code revision}. As in
     * etcd, the hash is taken before the compaction. It covers the revisions from the previous compaction up to
     * {@code revision}, and members later compare it. The hash is computed asynchronously from an immutable view. If
     * another hash is being computed, no hash is taken for this compaction.
     *
     * <p>Called by the apply thread. The open batch must contain no change at or below {@code revision}.
     */
    public synchronized void compacting(long revision) {
        if (computing != null || closed) {
            return;
        }
        StoreView before = store.openView();
        HashPoint point = new HashPoint(revision, before.compacted());
        int state = generation;
        if (agent.offer(() -> compute(point, state, before, true))) {
            computing = point;
        } else {
            before.close();
        }
    }

    /** Called instead of {@link #compacting} for a compaction that gets no hash. */
    public synchronized void skipCompaction() {
        lastCompaction = null;
    }

    /** Returns the last compaction whose hash is known, or null. */
    synchronized @Nullable HashPoint lastCompaction() {
        return lastCompaction;
    }

    /** Returns the status of a hash. Starts computing a missing hash, unless another computation is running. */
    synchronized HashReply query(HashPoint point) {
        boolean isPresent = point.revision() == store.revision() && point.compacted() == store.compacted();
        if (isPresent && host.clock().nanoTime() - lastEndedAt > IDLE_EXPIRY_NANOS + lastNanos) {
            known.remove(point);
        }
        Known existing = known.get(point);
        if (existing != null) {
            return new HashReply(HashReply.State.KNOWN, existing.result().hash());
        }
        if (point.equals(computing)) {
            return HashReply.PENDING;
        }
        if (store.compacted() > point.compacted()) {
            return HashReply.GONE;
        }
        boolean isHere = store.compacted() == point.compacted()
                && store.revision() >= point.revision()
                && (!point.isScan() || store.compactedDone() >= point.compacted());
        int state = generation;
        if (isHere && computing == null && agent.offer(() -> compute(point, state, store.openView(), false))) {
            computing = point;
        }
        return HashReply.PENDING;
    }

    /** Returns the status of this member's hash in a round, and tells the round which differences prove nothing. */
    synchronized HashReply ownHash(HashRound round) {
        HashReply own = query(round.point());
        Known found = known.get(round.point());
        if (found != null && found.result().isAmbiguous()) {
            round.markAmbiguous(own.hash());
        }
        if (found != null && found.hasOrphans()) {
            LOG.warn("skipping the comparison of hashes, because the store has versions that an earlier release left"
                    + " behind; compact at the current revision to remove them");
            round.discard();
        }
        return own;
    }

    /** Returns false if a known hash may differ from that of a healthy peer. */
    private synchronized boolean isComparable(HashPoint point) {
        Known found = known.get(point);
        return found == null || !found.hasOrphans();
    }

    /** Returns true if a recent hash of the store proves nothing, because the store had orphans. */
    synchronized boolean hasIncomparableHash() {
        return known.values().stream().anyMatch(Known::hasOrphans);
    }

    Host host() {
        return host;
    }

    /** Returns true while a hash holds a view of the store. */
    public synchronized boolean isComputing() {
        return computing != null;
    }

    /** Returns the duration of the last computation. */
    synchronized long lastNanos() {
        return lastNanos;
    }

    /** Called when the state is replaced. Aborts any computation on the old state before that state is discarded. */
    // The volatile update is safe, because this method is synchronized.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    public synchronized void storeReplaced() {
        generation++;
        known.clear();
        lastCompaction = null;
    }

    private void compute(HashPoint point, int state, StoreView opened, boolean compaction) {
        long begun = host.clock().nanoTime();
        KeyHash.Result hash = null;
        boolean hasOrphans = false;
        try (StoreView view = opened) {
            boolean isReady = !point.isScan() || view.compactedDone() >= point.compacted();
            if (view.compacted() == point.compacted() && isReady && !closed) {
                BooleanSupplier stop = () -> closed || generation != state;
                if (!point.isScan() && withoutOrphans != state) {
                    hasOrphans = Orphans.exist(view, stop);
                    withoutOrphans = hasOrphans ? -1 : state;
                }
                hash = point.isScan()
                        ? new KeyHash.Result(
                                ScanChecksum.of(view, point.revision(), stop),
                                point.revision(),
                                point.compacted(),
                                false)
                        : KeyHash.of(view, point.revision(), stop);
            }
        } catch (KeyHash.Interrupted e) {
            // The result is no longer needed.
        } finally {
            end(point, state, hash, host.clock().nanoTime() - begun, compaction, hasOrphans);
        }
    }

    private synchronized void end(
            HashPoint point,
            int state,
            KeyHash.@Nullable Result hash,
            long nanos,
            boolean compaction,
            boolean hasOrphans) {
        computing = null;
        lastNanos = nanos;
        lastEndedAt = host.clock().nanoTime();
        if (hash != null && generation == state) {
            known.put(point, new Known(hash, hasOrphans));
            if (point.isScan()) {
                // If this scan has found damage, a hash from before it would not show that damage.
                known.remove(new HashPoint(point.revision(), point.compacted()));
            }
            if (compaction) {
                lastCompaction = point;
                compactions.accept(hash);
            }
            if (known.size() > KEPT) {
                known.remove(known.keySet().iterator().next());
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        agent.close();
    }
}
