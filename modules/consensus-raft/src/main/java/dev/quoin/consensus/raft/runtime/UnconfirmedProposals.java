package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.consensus.ConsensusNode.DropListener;
import dev.quoin.api.host.Clock;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.ListIterator;

/**
 * Sends forwarded proposals again after the link to the leader has reconnected, unless they have appeared in this
 * member's log or their clients have given up. A link that is only slow gets no copies. Owned by the raft thread.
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

    /** A message, and the proposer of each of its entries. {@code bytes} is the size of the first transmission. */
    private record Sent(Propose message, List<DropListener> proposers, long number, long bytes, long nanos) {
        /** Leaves out the abandoned commands. The number stays, so the leader accepts only one of the two versions. */
        Sent withoutAbandoned() {
            List<Entry> entries = new ArrayList<>();
            List<DropListener> waiting = new ArrayList<>();
            for (int i = 0; i < proposers.size(); i++) {
                if (!proposers.get(i).isAbandoned()) {
                    entries.add(message.entries().get(i));
                    waiting.add(proposers.get(i));
                }
            }
            Propose rest = new Propose(message.from(), message.to(), entries, message.boundTerm());
            return new Sent(rest, waiting, number, bytes, nanos);
        }
    }

    UnconfirmedProposals(PeerLinks links, Clock clock, long lifetimeNanos) {
        this.links = links;
        this.clock = clock;
        this.lifetimeNanos = lifetimeNanos;
    }

    void leaderAcceptsRepeats(long leaderTerm) {
        term = leaderTerm;
    }

    /** Sends a message for the first time. Returns false if it was definitely dropped. */
    boolean send(Propose message, List<DropListener> proposers) {
        long number = links.nextNumber();
        long now = clock.nanoTime();
        // The copies go first, so that the leader receives the writes in their original order.
        if (!repeatIfLost(message.to(), now) || !links.send(message, number)) {
            return false;
        }
        if (term != 0 && message.boundTerm() == term) {
            long size = Entry.payloadSize(message.entries());
            if (sent.size() < MAX_MESSAGES && bytes + size <= MAX_BYTES) {
                sent.add(new Sent(message, proposers, number, size, now));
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
                repeat();
            }
        }
        broken = false;
        intactAt = now;
        return true;
    }

    private void repeat() {
        for (ListIterator<Sent> each = sent.listIterator(); each.hasNext(); ) {
            Sent copy = each.next().withoutAbandoned();
            if (copy.proposers.isEmpty()) {
                bytes -= copy.bytes;
                each.remove();
            } else {
                each.set(copy);
                links.send(copy.message, copy.number);
            }
        }
    }
}
