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
import org.jspecify.annotations.Nullable;

/** Tracks the membership changes requested from this member, one at a time. Runs on the engine thread. */
final class MemberChanges {
    private final Writer self;
    private final long timeoutNanos;
    private final Consumer<Control> append;
    private final Consumer<Boolean> changing;
    /** The changes that may still be applied, including those whose callers have timed out. */
    private final Set<Long> open = new HashSet<>();

    private @Nullable Completion<Membership> pending;
    private long number;
    private long deadline;

    /**
     * Creates the tracker.
     *
     * @param changing receives true while a change may be in flight
     */
    MemberChanges(Writer self, long timeoutNanos, Consumer<Control> append, Consumer<Boolean> changing) {
        this.self = self;
        this.timeoutNanos = timeoutNanos;
        this.append = append;
        this.changing = changing;
    }

    void begin(MemberChange change, Completion<Membership> done, long now) {
        if (pending != null) {
            done.failed(new ClusterException(Reason.CHANGE_PENDING, "another membership change is in progress"));
            return;
        }
        pending = done;
        deadline = now + timeoutNanos;
        open.add(++number);
        changing.accept(true);
        append(new LogRecord(RecordKind.CHANGE, self, 0, number, ChangeBody.encode(change)));
    }

    private void append(LogRecord record) {
        append.accept(new Control(record, reason -> {
            if (reason == Reason.TIMEOUT) {
                end(record.number(), reason, "the shared log did not acknowledge the change");
            } else if (record.number() == number && pending != null) {
                append(record);
            }
        }));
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
