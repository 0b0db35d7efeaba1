package dev.quoin.consensus.raft.runtime.propose;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Admits proposals to the log. Proposals that cannot proceed wait here: while the leader has too many bytes in flight,
 * during a leadership transfer, and while the link to the leader is full. Owned by the raft thread.
 *
 * <p>A linearizable read waits until all earlier entries are applied. So while any member reads, the leader keeps only
 * a small window of writes in flight. Without reads there is no window, because larger batches cost less CPU. The
 * leader enforces it, because a follower does not know about reads on other members.
 */
public final class Admission {
    private static final long READS_REMEMBERED = TimeUnit.SECONDS.toNanos(1);
    private static final long LINK_RETRY = TimeUnit.MILLISECONDS.toNanos(5);

    private final ProposalQueue own;
    private final ForwardedProposals forwarded;
    private final Limits limits;
    private final Predicate<PeerMessage> link;
    private final LongSupplier logBacklog;
    private final WriteStages stages;
    private long limitedUntil;
    private long linkFullUntil;
    private boolean ownFirst;
    private boolean stalled;

    /**
     * The limits of admission.
     *
     * @param inFlightBytes the payload that a leader has appended and not applied
     * @param windowBytes replaces that limit while any member reads; 0 for none
     * @param waitNanos the time after which the client of a waiting proposal has received a timeout
     */
    public record Limits(long inFlightBytes, long windowBytes, long waitNanos) {}

    /**
     * Creates an admission over two empty queues.
     *
     * @param link sends a message, or returns false if it was certainly not sent
     * @param logBacklog returns the payload size of the entries that are not durable yet
     */
    public Admission(
            ProposalQueue own,
            ForwardedProposals forwarded,
            Limits limits,
            Predicate<PeerMessage> link,
            LongSupplier logBacklog,
            WriteStages stages,
            long now) {
        this.own = own;
        this.forwarded = forwarded;
        this.limits = limits;
        this.link = link;
        this.logBacklog = logBacklog;
        this.stages = stages;
        this.limitedUntil = now;
        this.linkFullUntil = now;
    }

    public void add(ProposalQueue.Proposal proposal) {
        own.add(proposal);
    }

    public void add(long number, Propose message, long now) {
        forwarded.add(number, message, now);
    }

    /** Records a read on any member, which activates the write window. */
    public void onRead(long now) {
        limitedUntil = now + READS_REMEMBERED;
    }

    public boolean hasWaiting() {
        return !own.isEmpty() || !forwarded.isEmpty();
    }

    /**
     * Expires old proposals.
     *
     * @param isStalled whether this member has stopped applying. The others can still commit and apply, so only the
     *     memory of the entries that are not durable here limits admission then
     */
    public void tick(boolean isStalled, long now) {
        stalled = isStalled;
        own.expire(now - limits.waitNanos);
        forwarded.expire(now - limits.waitNanos);
    }

    /** Proposes as many waiting proposals as the in-flight limit allows. */
    public void admit(RaftNode node, long now) {
        if (node.role() != Role.LEADER) {
            forward(node, now);
        } else if (node.leadTransferee() == 0) {
            append(node, now);
        }
    }

    /** Returns this member's waiting proposals to their proposers, who decide whether the next leader gets them. */
    public void leaderLost() {
        own.dropAll(Reason.NO_LEADER);
    }

    public void stop() {
        own.dropAll(Reason.STOPPED);
    }

    private void forward(RaftNode node, long now) {
        forwarded.propose(node, Long.MAX_VALUE);
        if (node.lead() == 0) {
            leaderLost();
        } else if (!own.isEmpty() && now - linkFullUntil >= 0) {
            long offered = own.firstOffered();
            if (own.forward(node, link)) {
                stages.proposed(offered, 0, now);
            } else {
                linkFullUntil = now + LINK_RETRY;
            }
        }
    }

    private void append(RaftNode node, long now) {
        long ceiling = ceiling(node.uncommittedBytes(), now);
        // The first queue may use the whole budget, so the two alternate.
        ownFirst = !ownFirst;
        if (ownFirst) {
            appendOwn(node, ceiling, now);
        }
        forwarded.propose(node, ceiling - node.uncommittedBytes());
        if (!ownFirst) {
            appendOwn(node, ceiling, now);
        }
    }

    private void appendOwn(RaftNode node, long ceiling, long now) {
        long budget = ceiling - node.uncommittedBytes();
        if (budget > 0 && !own.isEmpty()) {
            long offered = own.firstOffered();
            own.append(node, budget);
            stages.proposed(offered, node.lastIndex(), now);
        }
    }

    /** Returns how far the leader's unapplied bytes may rise in this round. */
    private long ceiling(long unapplied, long now) {
        if (stalled) {
            return unapplied + limits.inFlightBytes - logBacklog.getAsLong();
        }
        boolean reading = limits.windowBytes != 0 && now - limitedUntil < 0;
        // Entries in the log can leave the heap, and waiting proposals cannot.
        boolean backlogTooLarge = own.bytes() + forwarded.bytes() + unapplied > limits.inFlightBytes;
        return reading && !backlogTooLarge ? limits.windowBytes : limits.inFlightBytes;
    }
}
