package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.sharedlog.record.ChangeBody;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.RecordKind;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the membership changes requested from this member, one at a time. Runs on the engine thread.
 *
 * <p>Trimmed records exist only in the members' states, so a removal needs a survivor: a remaining member whose durable
 * state covers them. The removal's record names the survivor as its writer. All releases ignore the records of a
 * removed member, so two concurrent removals cannot remove each other's survivor.
 */
final class MemberChanges {
    private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);
    private static final String NO_SURVIVOR = "no remaining member is known to have a recent state";

    private final Writer self;
    private final long timeoutNanos;
    private final Consumer<Control> append;
    private final Consumer<Boolean> changing;
    private final Survivors survivors;
    /** The changes that may still be applied, including those whose callers have timed out. */
    private final Set<Long> open = new HashSet<>();

    private @Nullable Completion<Membership> pending;
    private long number;
    private long deadline;

    /** Finds the survivor of a removal. */
    interface Survivors {
        /** Calls {@code found} at most once, on the engine thread, with the survivor's ID or 0. */
        void find(long removed, LongConsumer found);
    }

    /**
     * Creates the tracker.
     *
     * @param changing receives true while a change may be in flight
     */
    MemberChanges(
            Writer self, long timeoutNanos, Consumer<Control> append, Consumer<Boolean> changing, Survivors survivors) {
        this.self = self;
        this.timeoutNanos = timeoutNanos;
        this.append = append;
        this.changing = changing;
        this.survivors = survivors;
    }

    void begin(MemberChange change, Completion<Membership> done, long now) {
        if (pending != null) {
            done.failed(new ClusterException(Reason.CHANGE_PENDING, "another membership change is in progress"));
            return;
        }
        pending = done;
        deadline = now + timeoutNanos;
        attempt(change, ++number);
    }

    private void attempt(MemberChange change, long which) {
        if (change.kind() != MemberChange.Kind.REMOVE) {
            append(change, which, self);
            return;
        }
        survivors.find(change.memberId(), survivor -> {
            if (survivor == 0) {
                LOG.atWarn()
                        .addKeyValue("member-id", Long.toHexString(change.memberId()))
                        .log("refusing a removal: " + NO_SURVIVOR + "; send the request to a member that remains");
                end(which, Reason.REJECTED, NO_SURVIVOR);
            } else if (isPending(which)) {
                append(change, which, new Writer(survivor, self.incarnation()));
            }
        });
    }

    private void append(MemberChange change, long which, Writer writer) {
        open.add(which);
        changing.accept(true);
        LogRecord record = new LogRecord(RecordKind.CHANGE, writer, 0, which, ChangeBody.encode(change));
        append.accept(new Control(record, reason -> {
            if (reason == Reason.TIMEOUT) {
                end(which, reason, "the shared log did not acknowledge the change");
            } else if (isPending(which)) {
                attempt(change, which);
            }
        }));
    }

    private boolean isPending(long which) {
        return which == number && pending != null;
    }

    /** Called when the state machine has applied or rejected a change. */
    void changed(long which, Membership after, String refusal) {
        open.remove(which);
        changing.accept(!open.isEmpty());
        Completion<Membership> done = pending;
        if (done == null || which != number) {
            return;
        }
        if (refusal.isEmpty()) {
            pending = null;
            done.done(after);
        } else {
            end(which, Reason.REJECTED, refusal);
        }
    }

    void tick(long now) {
        if (pending != null && now - deadline > 0) {
            end(number, Reason.TIMEOUT, "the shared log did not respond in time");
        }
    }

    void stop() {
        end(number, Reason.STOPPED, "the member is stopping");
    }

    private void end(long which, Reason reason, String why) {
        Completion<Membership> done = pending;
        if (done != null && which == number) {
            pending = null;
            done.failed(new ClusterException(reason, why));
        }
    }
}
