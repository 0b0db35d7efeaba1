package dev.quoin.control.corruption;

import dev.quoin.api.host.Meters;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.snapshot.BackendHome;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a member that a majority of the voters contradicts its hash. That member repeats the comparison, marks its data
 * and stops, so the cluster needs no CORRUPT alarm and keeps taking writes. Thread-safe.
 */
public final class DivergentMembers {
    private static final Logger LOG = LoggerFactory.getLogger(DivergentMembers.class);
    private static final String METHOD = "hash-mismatch";

    private final PeerHub peers;
    private final long ownId;
    private final BackendHome home;
    private final BooleanSupplier isUnconfirmed;
    private final Meters.Counter mismatches;
    private final CompletableFuture<String> diverged = new CompletableFuture<>();
    private final AtomicReference<@Nullable HashPoint> reported = new AtomicReference<>();
    private volatile boolean isOutvoted;

    /**
     * Registers the RPC handler and the metric.
     *
     * @param isUnconfirmed true while this member is restored, and its peers may still have the former data
     */
    public DivergentMembers(PeerHub peers, long ownId, BackendHome home, BooleanSupplier isUnconfirmed, Meters meters) {
        this.peers = peers;
        this.ownId = ownId;
        this.home = home;
        this.isUnconfirmed = isUnconfirmed;
        this.mismatches = meters.counter(
                "quoin_repair_hash_mismatches_total",
                "Times that this member, as the leader, told a member with a wrong hash to stop.");
        peers.respond(METHOD, this::onRequest);
    }

    /** Runs a task with the reason when this member learns that its data is wrong. The task must not block. */
    public void whenDiverged(Consumer<String> task) {
        diverged.thenAccept(task);
    }

    /**
     * Tells a member, which may be this one, that its hash at a point is wrong. If the member does not respond, the
     * next comparison tells it again.
     *
     * @param unsupported runs on any thread if the member cannot be told, like an etcd member
     */
    void tell(long member, List<URI> urls, HashPoint point, Runnable unsupported) {
        LOG.atError()
                .addKeyValue("member-id", Long.toHexString(member))
                .addKeyValue("revision", point.revision())
                .log("a member's hash differs from that of a majority of the voters; asking it to stop");
        mismatches.increment();
        if (member == ownId) {
            diverge(point);
            return;
        }
        for (URI url : urls) {
            peers.call(url, METHOD, point.encode(), new Completion<>() {
                @Override
                public void done(byte[] response) {
                    // If the member finds the same, it stops.
                }

                @Override
                public void failed(ClusterException cause) {
                    if (cause.reason() == Reason.REJECTED || cause.reason() == Reason.UNSUPPORTED) {
                        unsupported.run();
                    }
                }
            });
        }
    }

    private void onRequest(byte[] request, Completion<byte[]> respond) {
        if (!isUnconfirmed.getAsBoolean()) {
            reported.set(HashPoint.decode(request));
        }
        respond.done(new byte[0]);
    }

    boolean hasReport() {
        return reported.get() != null;
    }

    /** Returns and forgets the last point at which a peer reported this member's hash as wrong, or null. */
    @Nullable
    HashPoint takeReport() {
        return reported.getAndSet(null);
    }

    /** Returns true if a majority of the voters has contradicted this member. */
    public boolean isOutvoted() {
        return isOutvoted;
    }

    /** Stops this learner, although no majority has shown whether its hash or the voter's is wrong. */
    void yieldToVoter(HashPoint point) {
        diverged.complete("a voter has a different hash at revision " + point.revision()
                + ", and either member may be wrong: keep this data, and follow \"If no majority agrees\" in"
                + " docs/corruption.md");
    }

    /** Stops this member, because its own comparison has shown that its hash is wrong. */
    void diverge(HashPoint point) {
        diverge("a majority of the voters has a different hash at revision " + point.revision());
    }

    /** Stops this member, and keeps it from starting until a majority confirms its hash. Writes a file. */
    public void diverge(String evidence) {
        isOutvoted = true;
        home.setDiverged(true);
        diverged.complete("this member has diverged: " + evidence + "; its files may hold the only copy of"
                + " acknowledged writes: follow \"Repair a corrupt member\" in docs/recovery.md");
    }
}
