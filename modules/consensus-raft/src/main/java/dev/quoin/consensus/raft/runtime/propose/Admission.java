package dev.quoin.consensus.raft.runtime.propose;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Admits proposals to the log. Proposals wait here in three cases: the leader has too many bytes in flight, a
 * leadership transfer is in progress, or the link to the leader is full. Owned by the raft thread.
 *
 * <p>A linearizable read waits until all earlier entries are applied. To keep that wait short, the leader allows only a
 * small amount of in-flight writes while any member is serving reads. This limit is called the write window. If there
 * are no reads, the window does not apply, because larger batches cost less CPU. The leader enforces the window,
 * because a follower does not know about reads on other members.
 */
public final class Admission {
    private static final long READS_REMEMBERED = TimeUnit.SECONDS.toNanos(1);
    private static final long LINK_RETRY = TimeUnit.MILLISECONDS.toNanos(5);

    private final ProposalQueue own;
    private final ForwardedProposals forwarded;
    private final Limits limits;
    private final ProposalQueue.Link link;
    private final LongSupplier logBacklog;
    private final WriteStages stages;
    private long limitedUntil;
    private long linkFullUntil;
    private boolean ownFirst;
    private boolean stalled;

    /** The term of the leader that was heard last, if it accepts bound proposals; otherwise 0. */
    private long bindingTerm;

    /**
     * The limits of admission.
     *
     * @param inFlightBytes the limit on the payload bytes that a leader has appended but not yet applied
     * @param windowBytes the limit that replaces {@code inFlightBytes} while any member is serving reads; 0 to disable
     *     it
     * @param waitNanos the maximum time that a proposal may wait; by then, its client has already received a timeout
     */
    public record Limits(long inFlightBytes, long windowBytes, long waitNanos) {}

    /**
     * Creates an instance that admits proposals from the two given queues, which must be empty.
     *
     * @param logBacklog returns the payload size of the entries that are not durable yet
     */
    public Admission(
            ProposalQueue own,
            ForwardedProposals forwarded,
            Limits limits,
            ProposalQueue.Link link,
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

    /** Records whether the leader of a term accepts proposals that are bound to that term. */
    public void heardLeader(long term, boolean acceptsBound) {
        bindingTerm = acceptsBound ? term : 0;
    }

    /** Records a read on any member, which activates the write window. */
    public void onRead(long now) {
        limitedUntil = now + READS_REMEMBERED;
    }

    public boolean hasWaiting() {
        return !own.isEmpty() || !forwarded.isEmpty();
    }

    /**
     * Expires old proposals, and records whether this member is stalled.
     *
     * @param isStalled whether this member has stopped applying entries. During a stall, the other members can still
     *     commit and apply entries. The in-flight limit then ignores whether entries are applied. It counts only the
     *     entries that are not yet durable on this member, because those entries must stay in memory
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

    /**
     * Drops this member's waiting proposals and notifies their proposers, who decide whether to retry with the next
     * leader.
     */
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
            if (own.forward(node, link, bindingTerm == node.term())) {
                stages.proposed(offered, 0, now);
            } else {
                linkFullUntil = now + LINK_RETRY;
            }
        }
    }

    private void append(RaftNode node, long now) {
        long ceiling = ceiling(node.uncommittedBytes(), now);
        // The queue that goes first may use up the whole budget, so the two queues take turns going first.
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

    /** Returns the limit on the leader's unapplied bytes for this round. */
    private long ceiling(long unapplied, long now) {
        if (stalled) {
            return unapplied + limits.inFlightBytes - logBacklog.getAsLong();
        }
        boolean reading = limits.windowBytes != 0 && now - limitedUntil < 0;
        // Ignore the write window if the backlog is large, to save memory. A proposal occupies the heap while it waits
        // here, but can be evicted from memory once it is in the log.
        boolean backlogTooLarge = own.bytes() + forwarded.bytes() + unapplied > limits.inFlightBytes;
        return reading && !backlogTooLarge ? limits.windowBytes : limits.inFlightBytes;
    }
}
