package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.sharedlog.place.LogKey;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The appends of this member. All waiting records go into the log together; a few appends are under way at a time. The
 * engine's thread runs this code.
 */
final class Appends {
    private static final int MOST_UNDER_WAY = 4;
    private static final int MOST_RECORDS = 4096;
    private static final int MOST_BYTES = 1 << 20;
    /** Of commands that the log has taken and this member has not read back. */
    private static final long MOST_UNREAD_BYTES = 32L << 20;

    private static final int MOST_UNREAD = 1 << 16;

    private final Writer self;
    private final LogKey key;
    private final Supplier<LogRecord> mark;
    private final ProposalQueue proposals;
    private final Barriers barriers;
    private final Sender sender;
    private final int gatherCommands;
    private final Deque<Append> unread = new ArrayDeque<>();
    /** Commands that the log has certainly not taken. */
    private final Deque<Proposal> again = new ArrayDeque<>();

    private List<Control> controls = new ArrayList<>();
    private int underWay;
    private int unreadCommands;
    private long unreadBytes;
    private long numbers = 1;
    private long lastBegun;

    /** Gives records to the log. */
    interface Sender {
        /** Exactly one of {@link Appends#landed} and {@link Appends#failed} follows, on the engine's thread. */
        void send(Append append, List<byte[]> records);
    }

    /** @param mark makes the record for an append that has nothing else */
    Appends(
            Writer self,
            LogKey key,
            Supplier<LogRecord> mark,
            ProposalQueue proposals,
            Barriers barriers,
            Sender sender,
            Tuning tuning) {
        this.self = self;
        this.key = key;
        this.mark = mark;
        this.proposals = proposals;
        this.barriers = barriers;
        this.sender = sender;
        this.gatherCommands = tuning.gatherCommands();
    }

    void add(Control control) {
        controls.add(control);
    }

    /** When the last append began. */
    long lastBegun() {
        return lastBegun;
    }

    /**
     * Begins as many appends as there is something for.
     *
     * @param founded whether commands count yet
     * @param term commands of other terms are dropped
     */
    void begin(long now, boolean founded, long term) {
        while (underWay < MOST_UNDER_WAY && !isGathering()) {
            Append next = new Append(controls, barriers.take(), numbers, now);
            if (founded) {
                fill(next, term);
            }
            if (next.controls.isEmpty() && next.commands.isEmpty() && next.reads.isEmpty()) {
                return;
            }
            controls = new ArrayList<>();
            numbers += next.commands.size();
            unread.add(next);
            underWay++;
            lastBegun = now;
            sender.send(next, next.records(self, key, mark));
        }
    }

    /**
     * A few commands would only wait in the log behind many unread ones, so they wait here for more. Reads and the
     * member's own records never wait.
     */
    private boolean isGathering() {
        return again.size() + proposals.size() < Math.min(gatherCommands, unreadCommands / 2)
                && controls.isEmpty()
                && barriers.isEmpty();
    }

    private void fill(Append next, long term) {
        while (next.commands.size() < MOST_RECORDS && unreadCommands < MOST_UNREAD && unreadBytes < MOST_UNREAD_BYTES) {
            Proposal proposal = again.isEmpty() ? proposals.peek() : again.peek();
            if (proposal == null || next.bytes() > 0 && next.bytes() + proposal.command().length > MOST_BYTES) {
                return;
            }
            if (again.poll() == null) {
                proposals.remove();
                proposal.listener().begun();
            }
            if (proposal.term() != 0 && proposal.term() != term) {
                proposal.listener().dropped(Reason.LEADER_CHANGED);
            } else {
                next.add(proposal);
                unreadCommands++;
                unreadBytes += proposal.command().length;
            }
        }
    }

    void landed(Append append, long position) {
        underWay--;
        append.landed(position);
    }

    /** Whatever certainly did not land goes into another append. */
    void failed(Append append, ClusterException cause) {
        underWay--;
        forget(append);
        unread.remove(append);
        boolean certain = cause.reason() != Reason.TIMEOUT;
        for (int i = append.commands.size() - 1; i >= 0 && certain; i--) {
            again.addFirst(append.commands.get(i));
        }
        barriers.again(append.reads);
        append.controls.forEach(control -> control.failed().accept(certain ? Reason.NO_LEADER : Reason.TIMEOUT));
    }

    private void forget(Append append) {
        unreadCommands -= append.commands.size();
        unreadBytes -= append.bytes();
    }

    /** The log was carried out up to a position. */
    void read(long position, long applied) {
        for (Iterator<Append> each = unread.iterator(); each.hasNext(); ) {
            Append append = each.next();
            if (append.isReadAt(position)) {
                each.remove();
                forget(append);
                barriers.done(append.reads, applied);
            }
        }
    }

    /** A command was read back in another term than its own. */
    void outdated(long number) {
        for (Append append : unread) {
            @Nullable Proposal command = append.command(number);
            if (command != null) {
                command.listener().dropped(Reason.LEADER_CHANGED);
            }
        }
    }

    /** Gives up reads that wait for too long. */
    void expire(long now, Reason reason, String why) {
        barriers.expire(now, reason, why);
        unread.forEach(append -> append.reads = barriers.expire(append.reads, now, reason, why));
    }

    /** Returns whether the log has answered all that it was given. */
    boolean isIdle() {
        return underWay == 0;
    }

    /** Drops all that waits; what is under way may land. */
    void drop(Reason reason) {
        for (Proposal next = again.poll(); next != null; next = again.poll()) {
            next.listener().dropped(reason);
        }
        for (Proposal next = proposals.peek(); next != null; next = proposals.peek()) {
            proposals.remove();
            next.listener().dropped(reason);
        }
    }

    /** Returns the reads that wait for appends. */
    List<Barriers.Read> takeReads() {
        List<Barriers.Read> reads = new ArrayList<>();
        unread.forEach(append -> reads.addAll(append.reads));
        unread.clear();
        return reads;
    }

    /** Returns since when the log owes an answer, or {@code now}. */
    long waitingSince(long now) {
        long since = now;
        for (Append append : unread) {
            since = append.isReadAt(Long.MAX_VALUE) || since - append.begun <= 0 ? since : append.begun;
        }
        return since;
    }
}
