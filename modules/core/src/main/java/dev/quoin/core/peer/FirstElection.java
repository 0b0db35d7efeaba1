package dev.quoin.core.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.ElectionLimit;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes a starting member prefer the newest log among the voters that have greeted it. Volume snapshots that are less
 * than a second apart leave no trace in the floors, so an older member could otherwise win. Safety does not depend on
 * this preference, and it ends with the first leader, or if the preferred voter does not win in time. Thread-safe.
 */
final class FirstElection {
    /** A voter campaigns within two election timeouts, and may need a second attempt. */
    private static final int ELECTION_TIMEOUTS = 4;

    /** Longer than the initial corruption check waits for an older peer. */
    private static final int POSTPONED_TIMEOUTS = 15;

    private final RestrictedFollower follower;
    private final long electionNanos;

    @GuardedBy("this")
    private final Map<Long, Candidate> candidates = new HashMap<>();

    @GuardedBy("this")
    private boolean isOver;

    @GuardedBy("this")
    private @Nullable Long postponedAt;

    @GuardedBy("this")
    private long firstPostponedAt;

    private record Candidate(long greetedAt, ElectionLimit log) {}

    FirstElection(RestrictedFollower follower, long electionNanos) {
        this.follower = follower;
        this.electionNanos = electionNanos;
    }

    /** Abstains for an election timeout, because a newer member keeps asking for hashes until it can greet. */
    synchronized void postpone(ConsensusStatus status, long now) {
        if (postponedAt == null) {
            firstPostponedAt = now;
        }
        // A member that fails its check and is restarted must not prevent the election.
        if (now - firstPostponedAt < POSTPONED_TIMEOUTS * electionNanos) {
            postponedAt = now;
            update(status, now);
        }
    }

    synchronized void greeted(long voter, Greeting peer, ConsensusStatus status, long now) {
        Candidate known = candidates.get(voter);
        if (!isOver) {
            ElectionLimit log = new ElectionLimit(peer.lastIndex(), peer.lastTerm(), 0);
            candidates.put(voter, new Candidate(known == null ? now : known.greetedAt, log));
            update(status, now);
        }
    }

    synchronized void update(ConsensusStatus status, long now) {
        if (isOver) {
            return;
        }
        isOver = status.leaderId() != 0;
        ElectionLimit newest = ElectionLimit.NONE;
        for (Map.Entry<Long, Candidate> each : candidates.entrySet()) {
            ElectionLimit log = each.getValue().log;
            if (!isOver
                    && now - each.getValue().greetedAt < ELECTION_TIMEOUTS * electionNanos
                    && status.membership().voters().contains(each.getKey())
                    && newest.allows(log.lastIndex(), log.lastTerm())) {
                newest = log;
            }
        }
        boolean isPostponed = !isOver && postponedAt != null && now - postponedAt < electionNanos;
        follower.prefer(isPostponed ? ElectionLimit.ABSTAIN : newest);
    }
}
