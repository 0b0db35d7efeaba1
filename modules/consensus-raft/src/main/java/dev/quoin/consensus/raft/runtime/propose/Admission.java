package dev.quoin.consensus.raft.runtime.propose;

import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import java.util.concurrent.TimeUnit;

/**
 * Lets proposals into the log. A linearizable read waits until everything in front of it is applied. So while somebody
 * reads, the leader has only a small window of writes under way: an in-flight limit. The others wait here, where no
 * read waits for them. Without reads there is no window: larger batches cost less processor time. It is the leader's
 * and not each member's own, because members do not know who reads on the others. Lives on the raft thread.
 */
public final class Admission {

    private static final long READS_REMEMBERED = TimeUnit.SECONDS.toNanos(1);

    private final ProposalQueue own = new ProposalQueue();
    private final ForwardedProposals forwarded = new ForwardedProposals();
    private final long maxUncommittedBytes;
    private final long windowBytes;
    private final WriteStages stages;
    private long limitedUntil;
    private boolean ownFirst;

    /**
     * @param maxUncommittedBytes for waiting proposals and the log together; beyond it, the log takes or refuses all
     * @param windowBytes the in-flight limit; 0 for none
     */
    public Admission(long maxUncommittedBytes, long windowBytes, WriteStages stages, long now) {
        this.maxUncommittedBytes = maxUncommittedBytes;
        this.windowBytes = windowBytes;
        this.stages = stages;
        this.limitedUntil = now;
    }

    public void add(ProposalQueue.Proposal proposal) {
        own.add(proposal);
    }

    public void add(long number, Propose message) {
        forwarded.add(number, message);
    }

    /** A member asks on behalf of a read. */
    public void readAsked(long now) {
        limitedUntil = now + READS_REMEMBERED;
    }

    public boolean anyWait() {
        return !own.isEmpty() || !forwarded.isEmpty();
    }

    /** Proposes as much of what waits as may be under way now. */
    public void admit(RaftNode node, long now) {
        // The first of the two may take all the room, so they take turns at it.
        ownFirst = !ownFirst;
        if (ownFirst) {
            proposeOwn(node, now);
        }
        forwarded.propose(node, room(node, now));
        if (!ownFirst) {
            proposeOwn(node, now);
        }
    }

    public void stop() {
        own.stop();
    }

    private void proposeOwn(RaftNode node, long now) {
        long room = room(node, now);
        if (room > 0 && !own.isEmpty()) {
            long offered = own.firstOffered();
            own.propose(node, room);
            stages.proposed(offered, node.role() == Role.LEADER ? node.lastIndex() : 0, now);
        }
    }

    private long room(RaftNode node, long now) {
        if (windowBytes == 0 || node.role() != Role.LEADER || now - limitedUntil >= 0) {
            return Long.MAX_VALUE;
        }
        long underWay = node.uncommittedBytes();
        boolean tooMuchWaits = own.bytes() + forwarded.bytes() + underWay > maxUncommittedBytes;
        return tooMuchWaits ? Long.MAX_VALUE : windowBytes - underWay;
    }
}
