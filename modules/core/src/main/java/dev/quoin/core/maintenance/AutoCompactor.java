package dev.quoin.core.maintenance;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.core.cluster.CompactionRequests;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.cluster.PeerVersions;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.store.Store;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the history automatically while this member is the leader. The schedule follows etcd's periodic mode or
 * revision mode. Used by one agent.
 */
public final class AutoCompactor {
    private static final Logger LOG = LoggerFactory.getLogger(AutoCompactor.class);
    private static final long MINUTE = 60_000_000_000L;
    private static final long HOUR = 60 * MINUTE;
    private static final long REVISION_INTERVAL = 5 * MINUTE;
    private static final int SAMPLES_PER_PERIOD = 10;

    private final Agent agent;
    private final Clock clock;
    private final Store store;
    private final Proposer proposer;
    private final PeerVersions peers;
    private final BooleanSupplier leading;
    private final CompactionOptions options;
    /** The sampled revisions of the last period, oldest first. */
    private final Deque<Long> seen = new ArrayDeque<>();

    private long lastRevision;
    private long lastSuccess;
    /** The time between compactions: the whole period at first, then at most 1 hour. */
    private long interval;

    /**
     * Creates the compactor. On a follower it only samples revisions, so that it can continue the schedule if the
     * member becomes the leader.
     */
    public AutoCompactor(MemberContext context, Proposer proposer, PeerVersions peers, CompactionOptions options) {
        this.peers = peers;
        this.agent = context.agent();
        this.clock = context.clock();
        this.store = context.store();
        this.leading = context::leads;
        this.proposer = proposer;
        this.options = options;
    }

    public void start() {
        if (!options.period().isZero()) {
            agent.offer(() -> {
                lastSuccess = clock.nanoTime();
                interval = options.period().toNanos();
                sampleAndSchedule();
            });
        } else if (options.revisions() > 0) {
            agent.schedule(REVISION_INTERVAL, this::byRevisions);
        }
    }

    private long retryInterval() {
        return Math.min(options.period().toNanos(), HOUR) / SAMPLES_PER_PERIOD;
    }

    private void sampleAndSchedule() {
        seen.addLast(store.revision());
        if (seen.size() > options.period().toNanos() / retryInterval() + 1) {
            seen.removeFirst();
        }
        agent.schedule(retryInterval(), this::byPeriod);
    }

    private void byPeriod() {
        long revision = seen.getFirst();
        boolean due = clock.nanoTime() - lastSuccess >= interval && revision != lastRevision;
        if (!due || !leading.getAsBoolean()) {
            sampleAndSchedule();
            return;
        }
        interval = Math.min(options.period().toNanos(), HOUR);
        compact(revision, "periodic", retryInterval(), this::sampleAndSchedule);
    }

    private void byRevisions() {
        long revision = store.revision() - options.revisions();
        Runnable next = () -> agent.schedule(REVISION_INTERVAL, this::byRevisions);
        if (revision <= 0 || revision == lastRevision || !leading.getAsBoolean()) {
            next.run();
        } else {
            compact(revision, "revision", REVISION_INTERVAL, next);
        }
    }

    private void compact(long revision, String mode, long retryNanos, Runnable next) {
        LOG.atInfo().addKeyValue("revision", revision).log("starting auto {} compaction", mode);
        byte[] request = CompactionRequests.encode(revision, false, peers);
        proposer.propose(Proposal.own(InternalRaftRequest.COMPACTION_FIELD_NUMBER, request), outcome -> {
            EtcdError error = outcome.error();
            Runnable ended = () -> {
                ended(revision, mode, retryNanos, error);
                next.run();
            };
            if (!agent.offer(ended)) {
                agent.schedule(retryNanos, ended);
            }
        });
    }

    private void ended(long revision, String mode, long retryNanos, @Nullable EtcdError error) {
        if (error == null || error == EtcdError.COMPACTED) {
            lastRevision = revision;
            lastSuccess = clock.nanoTime();
            LOG.atInfo().addKeyValue("revision", revision).log("completed auto {} compaction", mode);
        } else {
            LOG.atWarn()
                    .addKeyValue("revision", revision)
                    .addKeyValue("retry-interval", retryNanos / 1e9 + "s")
                    .addKeyValue("error", error.text())
                    .log("failed auto {} compaction", mode);
        }
    }
}
