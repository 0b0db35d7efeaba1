package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.host.Clock;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Sends forwarded proposals again after the link to the leader has reconnected, unless they have appeared in this
 * member's log. A link that is only slow gets no copies. Owned by the raft thread.
 *
 * <p>A command is never appended twice: every copy has the same number and is bound to the same term, only one process
 * leads that term, and that process has announced that it accepts each number at most once. Forgetting a proposal is
 * always safe. If it was lost, its client gets a timeout.
 */
final class UnconfirmedProposals {
    private static final int MAX_MESSAGES = 256;

    private static final long MAX_BYTES = 2 << 20;

    private final PeerLinks links;
    private final Clock clock;
    private final long lifetimeNanos;
    private final List<Sent> sent = new ArrayList<>();
    private long bytes;

    /** The last time at which the link was known to have lost none of the proposals. */
    private long intactAt;

    private boolean broken;

    /** The last term whose leader has announced that it accepts repeated proposals, or 0. */
    private long term;

    private record Sent(Propose message, long number, long bytes, long nanos) {}

    UnconfirmedProposals(PeerLinks links, Clock clock, long lifetimeNanos) {
        this.links = links;
        this.clock = clock;
        this.lifetimeNanos = lifetimeNanos;
    }

    void leaderAcceptsRepeats(long leaderTerm) {
        term = leaderTerm;
    }

    /** Sends a message for the first time. Returns false if it was definitely dropped. */
    boolean send(PeerMessage message) {
        long number = links.nextNumber();
        long now = clock.nanoTime();
        // The copies go first, so that a write that its client has given up does not follow the client's next one.
        if (!repeatIfLost(message.to(), now) || !links.send(message, number)) {
            return false;
        }
        if (message instanceof Propose proposal && term != 0 && proposal.boundTerm() == term) {
            long size = Entry.payloadSize(proposal.entries());
            if (sent.size() < MAX_MESSAGES && bytes + size <= MAX_BYTES) {
                sent.add(new Sent(proposal, number, size, now));
                bytes += size;
            }
        }
        return true;
    }

    /** Forgets the proposal that begins with this command, because the leader has received it. */
    void appended(byte[] command) {
        for (int i = 0; i < sent.size(); i++) {
            if (Arrays.equals(sent.get(i).message.entries().getFirst().data(), command)) {
                bytes -= sent.remove(i).bytes;
                return;
            }
        }
    }

    void tick(long currentTerm) {
        long now = clock.nanoTime();
        while (!sent.isEmpty()
                && (sent.getFirst().message.boundTerm() != currentTerm
                        || now - sent.getFirst().nanos > lifetimeNanos)) {
            bytes -= sent.removeFirst().bytes;
        }
        if (!sent.isEmpty()) {
            repeatIfLost(sent.getFirst().message.to(), now);
        }
    }

    /** Returns false if proposals are still waiting for the link. */
    private boolean repeatIfLost(long leader, long now) {
        if (!sent.isEmpty() && sent.getFirst().message.to() != leader) {
            sent.clear();
            bytes = 0;
        }
        if (!sent.isEmpty()) {
            long connectedNanos = links.activeNanos(leader);
            broken |= connectedNanos < now - intactAt;
            if (connectedNanos < 0) {
                return false;
            }
            if (broken) {
                sent.forEach(proposal -> links.send(proposal.message, proposal.number));
            }
        }
        broken = false;
        intactAt = now;
        return true;
    }
}
