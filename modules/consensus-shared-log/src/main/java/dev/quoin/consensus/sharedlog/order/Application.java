package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.consensus.Entry;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.consensus.sharedlog.record.RecordName;
import java.util.ArrayList;
import java.util.List;

/** Applies entries to the state machine in batches. Each membership change is applied on its own, between batches. */
final class Application {
    /** Limits the indexes of a batch, so that its checksums do not displace those of its own first entries. */
    private static final int MAX_SPAN = StateChecksums.SIZE / 8;

    private final StateMachine machine;
    private final StateChecksums checksums;
    private final Lineage lineage;
    private List<Entry> entries = new ArrayList<>();
    private Membership membership;
    private long applied;

    Application(StateMachine machine, StateChecksums checksums, Lineage lineage) {
        this.lineage = lineage;
        this.checksums = checksums;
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

    /** Records the checksum of a record, whether or not it becomes an entry. */
    void covers(long index, int sum) {
        if (index % MAX_SPAN == 0) {
            flush();
        }
        checksums.put(index, sum);
    }

    /** Buffers an entry until the next {@link #flush}. */
    void add(RecordName name, long index, long term, byte[] command) {
        lineage.add(name, index);
        checksums.applies(index, command.length > 0);
        entries.add(new Entry(index, term, command));
    }

    /** Applies a membership change. Returns the state machine's reason for rejecting it, or an empty string. */
    String change(RecordName name, long index, long term, MemberChange change) {
        flush();
        if (!name.equals(RecordName.NONE)) {
            lineage.add(name, index);
        }
        checksums.applies(index, true);
        checksums.save();
        lineage.save();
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
            checksums.save();
            lineage.save();
            machine.apply(batch);
            applied = batch.getLast().index();
        }
    }

    /** Reloads everything that is derived from the state. */
    void reload() {
        membership = machine.membership();
        applied = machine.appliedIndex();
        checksums.load(applied);
        lineage.load(applied);
    }
}
