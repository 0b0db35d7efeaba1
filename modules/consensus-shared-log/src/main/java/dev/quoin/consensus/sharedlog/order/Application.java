package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.consensus.Entry;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.StateMachine;
import java.util.ArrayList;
import java.util.List;

/** Applies entries to the state machine in batches. Each membership change is applied on its own, between batches. */
final class Application {
    private final StateMachine machine;
    private List<Entry> entries = new ArrayList<>();
    private Membership membership;
    private long applied;

    Application(StateMachine machine) {
        this.machine = machine;
        this.membership = machine.membership();
        this.applied = machine.appliedIndex();
    }

    /** Returns the current membership. */
    Membership membership() {
        return membership;
    }

    /** Returns the last applied index. */
    long applied() {
        return applied;
    }

    /** Buffers an entry until the next {@link #flush}. */
    void add(long index, long term, byte[] command) {
        entries.add(new Entry(index, term, command));
    }

    /** Applies a membership change. Returns the state machine's reason for rejecting it, or an empty string. */
    String change(long index, long term, MemberChange change) {
        flush();
        Membership after = Memberships.after(membership, change);
        if (after.voters().isEmpty() && !membership.voters().isEmpty() && change.kind() == MemberChange.Kind.REMOVE) {
            machine.applyMembership(index, term, membership);
            applied = index;
            return "the change would leave no voter";
        }
        String refusal = machine.applyChange(index, term, change, after);
        membership = refusal.isEmpty() ? after : membership;
        applied = index;
        return refusal;
    }

    void flush() {
        if (!entries.isEmpty()) {
            List<Entry> batch = entries;
            entries = new ArrayList<>();
            machine.apply(batch);
            applied = batch.getLast().index();
        }
    }

    /** Reloads the membership and applied index after a snapshot was installed. */
    void replaced() {
        membership = machine.membership();
        applied = machine.appliedIndex();
    }
}
