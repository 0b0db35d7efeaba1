package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.Membership;
import dev.quoin.consensus.sharedlog.order.Memberships;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.place.Claim;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.util.random.RandomGenerator;

/**
 * Elects the leader. Writes do not need a leader, but lease expiry and corruption checks do. The leader appends
 * heartbeats. If another member reads no heartbeat within the election timeout, that member claims the next term. Runs
 * on the engine thread.
 */
final class Leadership {
    /** The minimum number of heartbeats per election timeout. */
    private static final int HEARTBEATS_PER_TIMEOUT = 3;

    /** A learner reports no leader after this many election timeouts without a heartbeat. */
    private static final int MAX_SILENT_TIMEOUTS = 3;

    private final Writer self;
    private final EngineOptions options;
    private final RandomGenerator random;
    private final Steps steps;
    private Claim claim = Claim.NONE;
    private Membership membership = Membership.empty();
    private long heartbeats;
    private long heardAt;
    private long timeout;
    private long claimedAt;
    private long claimedTerm;
    private boolean verifying;
    /** The last term in which this member gave up its leadership. */
    private long resignedTerm = -1;
    /** True on a learner that reads no heartbeats. A voter would claim the next term instead. */
    private boolean leaderIsSilent;

    /** The actions that the engine performs for this class. */
    interface Steps {
        /** Claims a term. */
        void claim(long term);

        /** Appends a heartbeat. */
        void sendHeartbeat();

        /** Runs a task once everything that is in the log now has been read. */
        void onceRead(Runnable task);
    }

    Leadership(Writer self, EngineOptions options, RandomGenerator random, Steps steps) {
        this.self = self;
        this.options = options;
        this.random = random;
        this.steps = steps;
    }

    void progressed(Progress progress, long now) {
        if (progress.heartbeats() != heartbeats || !progress.claim().equals(claim)) {
            heartbeats = progress.heartbeats();
            claim = progress.claim();
            resetElectionTimer(now);
        }
        membership = progress.membership();
    }

    /**
     * Gives up a term because of an outage, so that this member can lead again only in a new term. The log may still
     * store an append that timed out. In the same term, such a late command could revoke a lease that was renewed after
     * the outage.
     */
    void resign(long term) {
        resignedTerm = Math.max(resignedTerm, term);
    }

    private void resetElectionTimer(long now) {
        heardAt = now;
        leaderIsSilent = false;
        timeout = options.electionNanos() + random.nextLong(options.electionNanos());
    }

    /** Returns whether this process is the leader according to the records read so far. */
    boolean isOwn() {
        return claim.leader().equals(self) && claim.term() != resignedTerm && isVoter(self.member());
    }

    /**
     * Returns the leader's ID. Returns 0 if the leader was removed or is silent. Also returns 0 if this member made the
     * current claim but has restarted or resigned since.
     */
    long leader() {
        long leader = claim.leader().member();
        return isVoter(leader) && !leaderIsSilent && (leader != self.member() || isOwn()) ? leader : 0;
    }

    long term() {
        return claim.term();
    }

    Membership membership() {
        return membership;
    }

    boolean isAlone() {
        return Memberships.isAlone(membership, self.member());
    }

    private boolean isVoter(long member) {
        return membership.voters().contains(member);
    }

    /**
     * Sends a heartbeat or starts to claim leadership, if either is due. Call this method periodically once this member
     * has caught up with the log.
     */
    void tick(long now, long lastAppend) {
        leaderIsSilent = !isVoter(self.member()) && now - heardAt > MAX_SILENT_TIMEOUTS * options.electionNanos();
        if (isOwn()) {
            if (!isAlone() && now - lastAppend >= options.electionNanos() / HEARTBEATS_PER_TIMEOUT) {
                steps.sendHeartbeat();
            }
        } else if (isVoter(self.member())) {
            if (leader() == 0) {
                claim(now);
            } else if (now - heardAt > timeout && !verifying) {
                verifyThenClaim(now);
            }
        }
    }

    /** Reads to the end of the log before claiming leadership, because the log may contain unread heartbeats. */
    private void verifyThenClaim(long now) {
        verifying = true;
        long heard = heartbeats;
        steps.onceRead(() -> {
            verifying = false;
            if (heard == heartbeats && !isOwn()) {
                claim(now);
            }
        });
    }

    /** Abandons the pending read barrier, so that the next tick starts another. */
    void abandonBarrier() {
        verifying = false;
    }

    /** Claims the next term, unless this member already claimed it within the last election timeout. */
    void claim(long now) {
        long next = claim.term() + 1;
        if (claimedTerm != next || now - claimedAt > options.electionNanos()) {
            claimedTerm = next;
            claimedAt = now;
            steps.claim(next);
        }
    }
}
