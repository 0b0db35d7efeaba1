package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.sharedlog.order.Memberships;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trims the log up to the position that a majority has made durable, so that no data is lost if one disk fails. If a
 * member is receiving a snapshot, the records that it will need next are retained for a limited time. All members
 * compute the position, but only the leader trims. Runs on the apply thread.
 */
final class Trimmer {
    private static final Logger LOG = LoggerFactory.getLogger(Trimmer.class);
    private static final long HOLD_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Twice the timeout of a membership change. */
    private static final int UNINFORMED_ELECTIONS = 10;

    private final SharedLog log;
    private final long uninformedNanos;
    private final long kept;
    private final Map<Long, Long> durable = new HashMap<>();
    private final Map<Long, Hold> holds = new HashMap<>();

    /** The position up to which each member's last report allows a trim, given the retention of that member. */
    private final Map<Long, Long> allowed = new HashMap<>();

    /** The members whose removal was announced. */
    private final Map<Long, Announcement> leaving = new HashMap<>();

    /** Until this time, a removal without a term may be in flight whose announcement precedes {@link #resumedAt}. */
    private long uninformedUntil;

    private volatile long trimmed;

    /** Like {@link #trimmed}, but without this member's trims that have failed or are in flight. */
    private volatile long deleted;

    /** The highest position that the reports read so far allow a leader to trim, without regard to holds. */
    private long released;

    /** The position of the state that this process started with or installed. It has not read earlier reports. */
    private long resumedAt;

    /**
     * A hold prevents the log from being trimmed at or after a position. It protects a member that is receiving a
     * snapshot, or is catching up after a snapshot.
     *
     * @param smallestLag the smallest lag that the member has had so far. The lag is the number of records by which the
     *     member is behind the trim position that would apply without holds
     */
    private record Hold(long request, long position, long until, long smallestLag) {}

    /**
     * An announcement lasts for its whole term. It also lasts until a time, for a removal that is valid in any term.
     */
    private record Announcement(long term, long until) {}

    Trimmer(SharedLog log, EngineOptions options) {
        this.log = log;
        this.kept = options.catchUpEntries();
        this.uninformedNanos = UNINFORMED_ELECTIONS * options.electionNanos();
    }

    /** Returns the last trimmed position known to this member. */
    long trimmed() {
        return trimmed;
    }

    /** Records that the log is trimmed up to a position. */
    void markTrimmed(long position) {
        trimmed = Math.max(trimmed, position);
        deleted = position;
    }

    /** Returns the last position that the log has deleted, as far as this member knows. Thread-safe. */
    long deleted() {
        return deleted;
    }

    /** Forgets the log's start, because this member moves to a new log. */
    void leaveLog() {
        trimmed = 0;
        deleted = 0;
    }

    /** Records that the removal of a member was announced. */
    void leaving(long member, Progress progress, long now) {
        if (Memberships.include(progress.membership(), member)) {
            leaving.put(member, new Announcement(progress.claim().term(), now + HOLD_NANOS));
        }
    }

    /** Returns true if only overdue removals keep the log from being trimmed. A new term voids them. */
    boolean needsNewTerm(long now) {
        return !leaving.isEmpty()
                && limitByHolds(released) > trimmed
                && leaving.values().stream().allMatch(each -> now - each.until > 0);
    }

    /** Records that reading starts after a position. */
    void resumed(long position, long now) {
        resumedAt = position;
        uninformedUntil = position == 0 ? now : now + uninformedNanos;
        // After a rewind, these reports are about lost records.
        durable.values().removeIf(reported -> reported > position);
        allowed.keySet().retainAll(durable.keySet());
    }

    /**
     * Returns a member that can continue from its durable state after another member is removed, or 0 if none is known.
     *
     * @param ownDurable this member's durable position, which may be ahead of its last report
     * @param started tests whether a member has started. A new member cannot start without a running peer
     */
    long survivor(long removed, long self, long ownDurable, Progress progress, LongPredicate started) {
        if (removed != self && Math.max(ownDurable, resumedAt) >= Math.max(released, trimmed)) {
            return self;
        }
        // The log does not hold the initial state of a restored or migrated cluster.
        long initial = progress.numbering().index() > 0 ? progress.numbering().founded() : 0;
        long needed = Math.max(Math.max(released, resumedAt - kept), Math.max(initial, trimmed));
        return Stream.concat(progress.membership().voters().stream(), progress.membership().learners().stream())
                .filter(id -> id != removed && id != self && started.test(id) && reported(id) >= needed)
                .max(Comparator.comparingLong(this::reported).thenComparingLong(id -> id))
                .orElse(0L);
    }

    private long reported(long member) {
        return durable.getOrDefault(member, 0L);
    }

    void wanted(long member, long position, long request, long now) {
        Hold before = holds.get(member);
        long from = before != null && before.request == request ? before.position : position;
        holds.put(member, new Hold(request, from, now + HOLD_NANOS, Long.MAX_VALUE));
    }

    void durable(LogRecord report, Progress progress, boolean leads, long now) {
        long member = report.writer().member();
        long position = report.number();
        durable.merge(member, position, Math::max);
        allowed.put(member, position - (report.term() == 0 ? kept : report.term() - 1));
        holds.values().removeIf(hold -> now - hold.until > 0);
        long trimmable = majority(progress.membership().voters());
        released = Math.max(released, trimmable);
        Hold hold = holds.get(member);
        if (hold != null && position >= hold.position) {
            advance(member, hold, position, trimmable - position, now);
        }
        long upTo = limitByHolds(limitByRemovals(trimmable, progress, now));
        if (upTo > trimmed) {
            trimmed = upTo;
            if (leads && upTo > 1) {
                // The last record that a state covers must stay, because the member compares it with its own.
                trim(upTo - 1);
            } else {
                deleted = upTo - 1;
            }
        }
    }

    /**
     * Moves a hold forward as its member catches up. Without the hold, the member would need another snapshot. The
     * hold's deadline is extended only while the lag shrinks, so a member that cannot keep up with the writes does not
     * make the log grow forever.
     */
    private void advance(long member, Hold hold, long position, long lag, long now) {
        if (lag <= 0) {
            holds.remove(member);
        } else {
            long until = lag < hold.smallestLag ? now + HOLD_NANOS : hold.until;
            holds.put(member, new Hold(hold.request, position + 1, until, Math.min(lag, hold.smallestLag)));
        }
    }

    private long majority(Collection<Long> voters) {
        List<Long> positions =
                voters.stream().map(id -> allowed.getOrDefault(id, 0L)).sorted().toList();
        return positions.isEmpty() ? 0 : positions.get((positions.size() - 1) / 2);
    }

    /** While a removal may be in flight, any member may become the last one with a state. */
    private long limitByRemovals(long upTo, Progress progress, long now) {
        Membership members = progress.membership();
        leaving.keySet().removeIf(member -> !Memberships.include(members, member));
        leaving.values().removeIf(each -> each.term != progress.claim().term() && now - each.until > 0);
        if (leaving.isEmpty() && now - uninformedUntil >= 0) {
            return upTo;
        }
        return Stream.concat(members.voters().stream(), members.learners().stream())
                .mapToLong(this::reported)
                .reduce(upTo, Math::min);
    }

    private long limitByHolds(long upTo) {
        return holds.values().stream()
                .mapToLong(hold -> Math.min(upTo, hold.position - 1))
                .min()
                .orElse(upTo);
    }

    private void trim(long upTo) {
        log.trim(upTo, new Completion<>() {
            @Override
            public void done(Long position) {
                deleted = upTo;
            }

            @Override
            public void failed(ClusterException cause) {
                LOG.atWarn()
                        .addKeyValue("error", String.valueOf(cause.getMessage()))
                        .log("cannot trim the shared log; the next trim will include these records");
            }
        });
    }
}
