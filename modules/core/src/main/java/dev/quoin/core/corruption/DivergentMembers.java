package dev.quoin.core.corruption;

import dev.quoin.api.host.Meters;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.core.peer.PeerHub;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a member that a majority of the voters contradicts its hash. That member stops and asks to be repaired, so the
 * cluster needs no CORRUPT alarm. Thread-safe.
 */
public final class DivergentMembers {
    private static final Logger LOG = LoggerFactory.getLogger(DivergentMembers.class);
    private static final String METHOD = "hash-mismatch";
    private static final int REQUEST_BYTES = 2 * Long.BYTES;

    private final PeerHub peers;
    private final long ownId;
    private final boolean enabled;
    private final Meters.Counter mismatches;
    private final CompletableFuture<String> diverged = new CompletableFuture<>();

    /**
     * Registers the RPC handler and the metric.
     *
     * @param enabled whether automatic repair is enabled on this member
     */
    public DivergentMembers(PeerHub peers, long ownId, boolean enabled, Meters meters) {
        this.peers = peers;
        this.ownId = ownId;
        this.enabled = enabled;
        this.mismatches = meters.counter(
                "quoin_repair_hash_mismatches_total",
                "Times that this member, as the leader, told a member with a wrong hash to stop and be repaired.");
        if (enabled) {
            peers.respond(METHOD, this::onRequest);
        }
    }

    /** Runs a task with the reason when this member learns that its data is wrong. The task must not block. */
    public void whenDiverged(Consumer<String> task) {
        diverged.thenAccept(task);
    }

    boolean isEnabled() {
        return enabled;
    }

    /**
     * Tells a member, which may be this one, that its hash at a revision is wrong. If the member does not respond, the
     * next comparison tells it again.
     *
     * @param unsupported runs on any thread if the member does not repair itself
     */
    void tell(long member, List<URI> urls, long revision, Runnable unsupported) {
        LOG.atError()
                .addKeyValue("member-id", Long.toHexString(member))
                .addKeyValue("revision", revision)
                .log("a member's hash differs from that of a majority of the voters; asking it to repair itself");
        mismatches.increment();
        if (member == ownId) {
            diverge(revision);
            return;
        }
        byte[] request = ByteBuffer.allocate(REQUEST_BYTES)
                .putLong(member)
                .putLong(revision)
                .array();
        for (URI url : urls) {
            peers.call(url, METHOD, request, new Completion<>() {
                @Override
                public void done(byte[] response) {
                    // The member stops and sends a repair request.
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
        if (request.length != REQUEST_BYTES) {
            throw new IllegalArgumentException("invalid request of " + request.length + " bytes");
        }
        respond.done(new byte[0]);
        ByteBuffer fields = ByteBuffer.wrap(request);
        // A late request may be meant for the member that this one has replaced.
        if (fields.getLong() == ownId) {
            diverge(fields.getLong());
        }
    }

    private void diverge(long revision) {
        diverged.complete("a majority of the voters has a different hash at revision " + revision);
    }
}
