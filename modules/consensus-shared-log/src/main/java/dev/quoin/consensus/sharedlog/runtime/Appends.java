package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.place.LogKey;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.RecordKind;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages this member's appends. It batches all queued records and keeps a few appends in flight. Runs on the engine
 * thread.
 */
final class Appends {
    private static final int MAX_IN_FLIGHT = 4;
    private static final int MAX_RECORDS = 4096;
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_UNREAD = 1 << 16;

    private final Writer self;
    private final LogKey key;
    private final Supplier<LogRecord> mark;
    private final ProposalQueue proposals;
    private final Barriers barriers;
    private final Sender sender;
    private final long maxUnreadBytes;
    private final Deque<Append> unread = new ArrayDeque<>();
    /** Commands to retry, because the log certainly did not accept them. */
    private final Deque<Proposal> again = new ArrayDeque<>();

    private final List<Control> controls = new ArrayList<>();
    /**
     * The term of the append in flight that has ordered commands, or 0. The log may reorder concurrent appends, so the
     * next ordered command of that term waits for the result.
     */
    private long orderedTerm;

    private int inFlight;
    private int unreadCommands;
    private long unreadBytes;
    private long numbers = 1;
    private long lastBegun;

    /** Sends records to the log. */
    interface Sender {
        /**
         * Sends an append. Afterwards, exactly one of {@link Appends#acknowledged} and {@link Appends#failed} is
         * called, on the engine thread.
         */
        void send(Append append, @Nullable Anchor anchor, List<byte[]> records);

        /** Returns the current anchor, or null. The apply thread may change it at any time. */
        @Nullable
        Anchor anchor();
    }

    /**
     * Creates the append pipeline.
     *
     * @param mark supplies a record if an append would otherwise be empty
     */
    Appends(
            Writer self,
            LogKey key,
            Supplier<LogRecord> mark,
            ProposalQueue proposals,
            Barriers barriers,
            Sender sender,
            long maxUnreadBytes) {
        this.self = self;
        this.key = key;
        this.mark = mark;
        this.proposals = proposals;
        this.barriers = barriers;
        this.sender = sender;
        this.maxUnreadBytes = maxUnreadBytes;
    }

    void add(Control control) {
        controls.add(control);
    }

    /** Returns the start time of the last append. */
    long lastBegun() {
        return lastBegun;
    }

    /**
     * Starts appends for the queued work, up to the in-flight limit.
     *
     * @param serves whether this member may serve clients from this log
     * @param founded whether the log is ready for commands
     * @param term the current term. A command that is valid only in another term is dropped
     */
    void begin(long now, boolean serves, boolean founded, long term) {
        while (inFlight < MAX_IN_FLIGHT) {
            Anchor anchor = sender.anchor();
            boolean isAnchored = anchor != null;
            Append next = new Append(
                    takeControls(kind -> maySend(kind, serves, isAnchored)),
                    serves ? barriers.take() : barriers.takeInternal(),
                    numbers,
                    now);
            if (serves && founded && isAnchored) {
                fill(next, term);
            }
            if (next.controls.isEmpty() && next.commands.isEmpty() && next.reads.isEmpty()) {
                return;
            }
            numbers += next.commands.size();
            unread.add(next);
            inFlight++;
            orderedTerm = Math.max(orderedTerm, next.orderedTerm);
            lastBegun = now;
            List<byte[]> records;
            try {
                records = next.records(self, key, mark);
                anchor = anchor == null ? null : anchorAfterKey(anchor);
            } catch (ClusterException e) {
                failed(next, true);
                return;
            }
            sender.send(next, anchor, records);
        }
    }

    /** Returns an anchor that follows the record of any key that was in use since an earlier anchor. */
    private Anchor anchorAfterKey(Anchor earlier) {
        Anchor latest = sender.anchor();
        if (latest == null || latest.pass() != earlier.pass()) {
            throw new ClusterException(Reason.IO, "the log is being read again");
        }
        return latest;
    }

    /** A record without an anchor may enter any log, so it must be harmless there. */
    private boolean maySend(RecordKind kind, boolean serves, boolean isAnchored) {
        return switch (kind) {
            case MARK, WANTED, CLAIM, KEY -> true;
            case FOUNDING -> isAnchored || !key.isKnown();
            case COMMAND, CHANGE, REMOVAL, DURABLE -> isAnchored && serves;
        };
    }

    private List<Control> takeControls(Predicate<RecordKind> wanted) {
        List<Control> taken = new ArrayList<>();
        for (Iterator<Control> each = controls.iterator(); each.hasNext(); ) {
            Control control = each.next();
            if (wanted.test(control.record().kind())) {
                each.remove();
                taken.add(control);
            }
        }
        return taken;
    }

    /** Returns true if a mark is queued. */
    boolean hasMark() {
        return controls.stream().anyMatch(control -> control.record().kind() == RecordKind.MARK);
    }

    private void fill(Append next, long term) {
        while (next.commands.size() < MAX_RECORDS && unreadCommands < MAX_UNREAD && unreadBytes < maxUnreadBytes) {
            Proposal proposal = again.isEmpty() ? proposals.peek() : again.peek();
            if (proposal == null || next.bytes() > 0 && next.bytes() + proposal.command().length > MAX_BYTES) {
                return;
            }
            if (proposal.ordered() && proposal.term() == term && term == orderedTerm) {
                return;
            }
            if (again.poll() == null) {
                proposals.remove();
                proposal = proposal.begin(term);
            }
            if (proposal.term() != term) {
                proposal.listener().dropped(Reason.LEADER_CHANGED);
            } else if (proposal.listener().isAbandoned()) {
                // The command is certainly not in the log, where it could now overwrite its client's next write.
                proposal.listener().dropped(Reason.OVERLOADED);
            } else {
                next.add(proposal);
                unreadCommands++;
                unreadBytes += proposal.command().length;
            }
        }
    }

    void acknowledged(Append append, long position) {
        completed(append);
        append.acknowledged(position);
    }

    private void completed(Append append) {
        inFlight--;
        if (append.orderedTerm == orderedTerm) {
            orderedTerm = 0;
        }
    }

    /**
     * Handles a failed append.
     *
     * @param certain true if none of its records can reach the log. Only then are its commands retried
     */
    void failed(Append append, boolean certain) {
        completed(append);
        forget(append);
        unread.remove(append);
        for (int i = append.commands.size() - 1; i >= 0 && certain; i--) {
            again.addFirst(append.commands.get(i));
        }
        barriers.requeue(append.reads);
        append.controls.forEach(control -> control.failed().accept(certain ? Reason.NO_LEADER : Reason.TIMEOUT));
    }

    private void forget(Append append) {
        unreadCommands -= append.commands.size();
        unreadBytes -= append.bytes();
    }

    /** Completes the appends and reads up to the applied position. */
    void read(long position, long applied, History history) {
        for (Iterator<Append> each = unread.iterator(); each.hasNext(); ) {
            Append append = each.next();
            if (append.isReadAt(position)) {
                each.remove();
                forget(append);
                if (!append.isIn(history)) {
                    barriers.requeue(append.reads);
                } else {
                    barriers.done(append.reads, applied);
                }
            }
        }
    }

    /** Drops a command because the term changed between proposing the command and reading it back. */
    void outdated(long number) {
        for (Append append : unread) {
            @Nullable Proposal command = append.command(number);
            if (command != null) {
                command.listener().dropped(Reason.LEADER_CHANGED);
            }
        }
    }

    /** Fails the reads that have timed out. Hands back unsent membership changes, so that none outlives its request. */
    void expire(long now, Reason reason, String why) {
        takeControls(RecordKind::changesMembers)
                .forEach(control -> control.failed().accept(Reason.NO_LEADER));
        barriers.expire(now, reason, why);
        unread.forEach(append -> append.reads = barriers.expire(append.reads, now, reason, why));
    }

    /** Returns true if no append is in flight. */
    boolean isIdle() {
        return inFlight == 0;
    }

    /** Drops all queued commands. Commands that are already in flight may still be appended. */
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

    /** Returns the start time of the oldest unacknowledged append, or {@code now}. */
    long waitingSince(long now) {
        long since = now;
        for (Append append : unread) {
            since = append.isReadAt(Long.MAX_VALUE) || since - append.begun <= 0 ? since : append.begun;
        }
        return since;
    }
}
