package dev.quoin.consensus.raft.runtime;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Sends a forwarded proposal again until it appears in this member's log, so that a broken connection fails no write.
 * Owned by the raft thread.
 *
 * <p>A command is never appended twice: every copy has the same number and is bound to the same term, only one process
 * leads that term, and that process has announced that it accepts each number at most once. Forgetting a proposal is
 * always safe. If it was lost, its client gets a timeout.
 */
final class UnconfirmedProposals {
    private static final int RESEND_TICKS = 2;

    /** These two limits bound the extra work for a leader that is only slow. */
    private static final int MAX_MESSAGES = 128;

    private static final long MAX_BYTES = 256 << 10;

    private final PeerLinks links;
    private final long lifetimeTicks;
    private final List<Sent> sent = new ArrayList<>();
    private long bytes;
    private long ticks;

    /** The last term whose leader has announced that it accepts repeated proposals, or 0. */
    private long term;

    private record Sent(Propose message, long number, long bytes, long tick) {}

    UnconfirmedProposals(PeerLinks links, long lifetimeTicks) {
        this.links = links;
        this.lifetimeTicks = lifetimeTicks;
    }

    void leaderAcceptsRepeats(long leaderTerm) {
        term = leaderTerm;
    }

    /** Sends a message for the first time. Returns false if it was definitely dropped. */
    boolean send(PeerMessage message) {
        long number = links.nextNumber();
        if (!links.send(message, number)) {
            return false;
        }
        if (message instanceof Propose proposal && term != 0 && proposal.boundTerm() == term) {
            long size = Entry.payloadSize(proposal.entries());
            if (sent.size() < MAX_MESSAGES && bytes + size <= MAX_BYTES) {
                sent.add(new Sent(proposal, number, size, ticks));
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
        ticks++;
        while (!sent.isEmpty()
                && (sent.getFirst().message.boundTerm() != currentTerm
                        || ticks - sent.getFirst().tick > lifetimeTicks)) {
            bytes -= sent.removeFirst().bytes;
        }
        for (Sent proposal : sent) {
            if (ticks - proposal.tick <= RESEND_TICKS || !links.send(proposal.message, proposal.number)) {
                return;
            }
        }
    }
}
