package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.host.Host;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports why this member started an election. Each report consists of one log line and a metric update. The votes are
 * logged by the algorithm itself, as in etcd. Owned by the raft thread.
 */
final class ElectionLog {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionLog.class);
    private static final String LEADER_TIMEOUT = "the leader was not heard of for an election timeout";
    private static final String TRANSFERRED = "the leader handed over";
    private static final int MILLIS = 1000;

    private final Host host;
    private final Map<String, Meters.Gauge> begun = new HashMap<>();

    ElectionLog(Host host) {
        this.host = host;
    }

    /**
     * Runs a step that may start an election, and reports the election if it does.
     *
     * @param otherwise the reason to report if no leader was known before the step
     */
    void watch(RaftNode node, String otherwise, Runnable step) {
        watch(node, otherwise, LEADER_TIMEOUT, step);
    }

    /** Runs the step that handles a leadership transfer to this member, and reports the election that it starts. */
    void watchTransfer(RaftNode node, Runnable step) {
        watch(node, TRANSFERRED, TRANSFERRED, step);
    }

    private void watch(RaftNode node, String withoutLeader, String withLeader, Runnable step) {
        Role before = node.role();
        long leader = node.lead();
        long term = node.term();
        step.run();
        boolean began = before == Role.FOLLOWER && node.role() != Role.FOLLOWER;
        if (began) {
            String reason = leader == 0 ? withoutLeader : withLeader;
            long wholeSeconds = host.clock().wallMillis() / MILLIS;
            begun.computeIfAbsent(reason, this::gauge).set((double) wholeSeconds);
            LOG.atInfo()
                    .addKeyValue("local-member-id", Long.toHexString(node.id()))
                    .addKeyValue("term", term)
                    .addKeyValue("former-leader", Long.toHexString(leader))
                    .addKeyValue("reason", reason)
                    .log("began an election");
        }
    }

    private Meters.Gauge gauge(String reason) {
        return host.meters()
                .gauge(
                        "quoin_election_begun_seconds",
                        "When this member last began an election for a reason, in seconds since 1970.",
                        new Label("reason", reason));
    }
}
