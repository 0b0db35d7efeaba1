package dev.quoin.core.corruption;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.corruption.HashReply.State;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.Member;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a member's hash with the hashes of its peers before the member rejoins the cluster. As in etcd, the check
 * fails only if a hash differs at the same revision and the same compacted revision. Peers that time out, lag or have
 * compacted further are skipped. With automatic repair, a majority of the voters decides which member is wrong.
 */
public final class InitialCheck {
    /** The end of the reason that is reported if this member is to be repaired. */
    public static final String OUTVOTED = ": a majority of the voters has a different hash";

    private static final Logger LOG = LoggerFactory.getLogger(InitialCheck.class);
    private static final int INBOX = 64;
    private static final long TICK = 200_000_000L;

    private final Host host;
    private final PeerTransport peers;
    private final HashKeeper hashes;
    private final long ownId;
    private final String ownName;
    private final Set<Long> judges;
    private final long timeoutNanos;
    private final Consumer<@Nullable String> done;
    private final HashRound round;
    private final Agent agent;
    private long knownAt;

    /**
     * Creates the check for a member that has not started yet.
     *
     * @param timeoutNanos how long to wait for responses, in addition to the hashing time
     * @param repairs whether automatic repair is enabled
     * @param done receives null if the check passes, or else a one-line reason; called on an agent
     */
    public InitialCheck(
            Host host,
            Store store,
            PeerTransport peers,
            HashKeeper hashes,
            long ownId,
            long timeoutNanos,
            boolean repairs,
            Consumer<@Nullable String> done) {
        this.host = host;
        this.peers = peers;
        this.hashes = hashes;
        this.ownId = ownId;
        this.judges = repairs ? voters(store) : Set.of();
        this.ownName = Long.toHexString(ownId);
        this.timeoutNanos = timeoutNanos;
        this.done = done;
        HashPoint present = new HashPoint(store.revision(), store.compacted());
        this.round = new HashRound(present, host.clock().nanoTime(), PeerDirectory.others(store, ownId));
        this.agent = host.startAgent("initial-check", INBOX, () -> {});
    }

    private static Set<Long> voters(Store store) {
        try (StoreView view = store.openView()) {
            return ClusterTable.members(view.backend()).stream()
                    .filter(member -> !member.getIsLearner())
                    .map(Member::getID)
                    .collect(Collectors.toSet());
        }
    }

    /** Starts the check. Its agent stops when the check ends. */
    public void begin() {
        LOG.atInfo().addKeyValue("local-member-id", ownName).log("starting initial corruption check");
        agent.offer(this::poll);
    }

    private void poll() {
        HashReply own = hashes.query(round.point());
        round.query(peers);
        long now = host.clock().nanoTime();
        if (own.state() != State.KNOWN) {
            knownAt = now;
        } else if (round.isOver() || now - knownAt >= timeoutNanos + 2 * hashes.lastNanos()) {
            agent.close();
            end(own.hash());
            return;
        }
        agent.schedule(TICK, this::poll);
    }

    private void end(int ownHash) {
        Map<Long, HashReply> replies = round.replies();
        round.members().forEach(id -> {
            HashReply reply = replies.getOrDefault(id, HashReply.PENDING);
            if (reply.state() == State.KNOWN && reply.hash() != ownHash) {
                warn(id, "found different hash values from remote peer");
            } else if (reply.state() != State.KNOWN) {
                warn(id, "cannot compare hash with remote peer: " + why(reply.state()));
            }
        });
        boolean differs =
                replies.values().stream().anyMatch(reply -> reply.state() == State.KNOWN && reply.hash() != ownHash);
        List<Long> outvoted = HashVerdict.outvoted(round.hashes(ownId, ownHash), judges);
        if (outvoted == null ? differs : outvoted.contains(ownId)) {
            done.accept(ownName + " found data inconsistency with peers" + (outvoted == null ? "" : OUTVOTED));
            return;
        }
        LOG.atInfo().addKeyValue("local-member-id", ownName).log("initial corruption checking passed; no corruption");
        done.accept(null);
    }

    private static String why(State state) {
        return switch (state) {
            case GONE -> "it has compacted further";
            case SILENT -> "it does not respond";
            default -> "it is behind, or takes too long";
        };
    }

    private void warn(long peer, String what) {
        LOG.atWarn()
                .addKeyValue("local-member-id", ownName)
                .addKeyValue("local-member-revision", round.point().revision())
                .addKeyValue("local-member-compact-revision", round.point().compacted())
                .addKeyValue("remote-peer-id", Long.toHexString(peer))
                .log(what);
    }
}
