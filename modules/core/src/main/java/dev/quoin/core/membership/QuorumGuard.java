package dev.quoin.core.membership;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.Member;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects membership changes that would endanger the quorum. The decision depends on which members have started, and on
 * which members have been connected to this member for at least 5 seconds. The rules and their order match etcd's.
 */
public final class QuorumGuard {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumGuard.class);
    private static final long HEALTHY_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int READY_PERCENT = 90;

    private final PeerTransport peers;
    private final long ownId;
    private final boolean strict;

    /**
     * Creates a guard.
     *
     * @param strict if false, only the removal of the last started voter and the promotion of a lagging learner are
     *     rejected
     */
    public QuorumGuard(PeerTransport peers, long ownId, boolean strict) {
        this.peers = peers;
        this.ownId = ownId;
        this.strict = strict;
    }

    /**
     * Checks an addition.
     *
     * @throws RequestException if a member cannot be added safely now
     */
    public void mayAdd(List<Member> members, boolean learner) {
        if (!strict) {
            return;
        }
        List<Member> voters = voters(members);
        long started = started(voters);
        // A cluster with a single voter may always add a second one, because restoring a cluster starts from one
        // member.
        boolean restoring = started == 1 && voters.size() == 1;
        if (!learner && !restoring && started < quorum(voters.size() + 1)) {
            throw refused("member add", EtcdError.MEMBER_NOT_ENOUGH_STARTED);
        }
        if (voters.size() > 1 && healthy(voters) < quorum(voters.size() + 1)) {
            throw refused("member add", EtcdError.UNHEALTHY);
        }
    }

    /**
     * Checks a removal.
     *
     * @throws RequestException if the member cannot be removed safely now
     */
    public void mayRemove(List<Member> members, long id) {
        boolean learner = members.stream().anyMatch(member -> member.getID() == id && member.getIsLearner());
        List<Member> voters = voters(members);
        List<Member> rest =
                voters.stream().filter(member -> member.getID() != id).toList();
        if (learner || !strict && started(rest) > 0) {
            return;
        }
        if (started(rest) < quorum(rest.size())) {
            throw refused("member remove", EtcdError.MEMBER_NOT_ENOUGH_STARTED);
        }
        // A member that is down does not contribute to the quorum, so removing it is safe.
        boolean down = id != ownId && peers.activeNanos(id) < 0;
        if (!down && healthy(voters) - 1 < 1 + (voters.size() - 1) / 2) {
            throw refused("member remove", EtcdError.UNHEALTHY);
        }
    }

    /**
     * Checks a promotion. Must be called on the leader.
     *
     * @throws RequestException if the learner cannot be promoted now
     */
    public void mayPromote(List<Member> members, ConsensusStatus status, long id) {
        // Not every engine tracks the progress of followers.
        boolean untracked = status.matchIndex().isEmpty() && members.stream().anyMatch(member -> member.getID() == id);
        if (id != ownId && !untracked) {
            requireReady(status, id);
        }
        List<Member> voters = voters(members);
        if (strict && started(voters) + 1 < quorum(voters.size() + 1)) {
            throw refused("member promote", EtcdError.MEMBER_NOT_ENOUGH_STARTED);
        }
    }

    private static void requireReady(ConsensusStatus status, long id) {
        Long match = status.matchIndex().get(id);
        if (match == null) {
            throw new RequestException(EtcdError.MEMBER_NOT_FOUND);
        }
        if (match * 100 < status.lastIndex() * READY_PERCENT) {
            throw refused("member promote", EtcdError.LEARNER_NOT_READY);
        }
    }

    private static RequestException refused(String what, EtcdError why) {
        LOG.atWarn().addKeyValue("error", why.text()).log("rejecting {} request", what);
        return new RequestException(why);
    }

    private static List<Member> voters(List<Member> members) {
        return members.stream().filter(member -> !member.getIsLearner()).toList();
    }

    /** Counts the started members. A member publishes its name when it starts. */
    private static long started(List<Member> members) {
        return members.stream().filter(member -> !member.getName().isEmpty()).count();
    }

    private long healthy(List<Member> members) {
        return members.stream()
                .filter(member -> member.getID() == ownId || peers.activeNanos(member.getID()) > HEALTHY_NANOS)
                .count();
    }

    private static int quorum(int count) {
        return count / 2 + 1;
    }
}
