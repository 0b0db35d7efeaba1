package dev.quoin.consensus.raft.algorithm.message;

import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A configuration of the cluster. In a joint configuration, a decision needs both a majority of {@code voters} and a
 * majority of {@code votersOutgoing}.
 *
 * @param voters the voters; in a joint configuration, the incoming voters
 * @param votersOutgoing the voters of the old configuration; empty unless this configuration is joint
 * @param learners the non-voting members; disjoint from both voter sets
 * @param learnersNext outgoing voters that become learners when the joint configuration ends
 * @param autoLeave whether the leader leaves the joint configuration automatically
 */
public record ConfState(IdSet voters, IdSet votersOutgoing, IdSet learners, IdSet learnersNext, boolean autoLeave) {
    /** The configuration without members. */
    public static final ConfState EMPTY = new ConfState(IdSet.EMPTY, IdSet.EMPTY, IdSet.EMPTY, IdSet.EMPTY, false);

    /** Creates a configuration that has only these voters. */
    public static ConfState ofVoters(long... voters) {
        return new ConfState(IdSet.of(voters), IdSet.EMPTY, IdSet.EMPTY, IdSet.EMPTY, false);
    }

    /** Returns true if a joint change is under way. */
    public boolean isJoint() {
        return !votersOutgoing.isEmpty();
    }

    /** Returns the union of the incoming and outgoing voters. */
    public IdSet allVoters() {
        return voters.union(votersOutgoing);
    }

    /**
     * Returns true if the ID belongs to a voter or a learner. This covers {@code learnersNext}, because its members are
     * outgoing voters.
     */
    public boolean contains(long id) {
        return voters.contains(id) || learners.contains(id) || votersOutgoing.contains(id);
    }

    /**
     * Compares all components. This method and {@code hashCode} are written by hand, because bootstrapping the record's
     * generated methods adds 15 ms to startup.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConfState that
                && autoLeave == that.autoLeave
                && voters.equals(that.voters)
                && votersOutgoing.equals(that.votersOutgoing)
                && learners.equals(that.learners)
                && learnersNext.equals(that.learnersNext);
    }

    @Override
    public int hashCode() {
        return Objects.hash(voters, votersOutgoing, learners, learnersNext, autoLeave);
    }

    /**
     * Formats the configuration as {@code voters=(1 2)&&(2 3) learners=(4) learners_next=(3) autoleave}; empty sets are
     * omitted.
     */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("voters=").append(voters);
        if (isJoint()) {
            text.append("&&").append(votersOutgoing);
        }
        if (!learners.isEmpty()) {
            text.append(" learners=").append(learners);
        }
        if (!learnersNext.isEmpty()) {
            text.append(" learners_next=").append(learnersNext);
        }
        return autoLeave ? text.append(" autoleave").toString() : text.toString();
    }
}
