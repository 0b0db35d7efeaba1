package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.consensus.Entry;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChange;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import dev.quoin.consensus.raft.algorithm.confchange.SingleChange;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.message.StorageApplied;
import dev.quoin.consensus.raft.algorithm.message.StorageApply;
import dev.quoin.consensus.raft.runtime.member.ChangeDecision;
import dev.quoin.consensus.raft.runtime.member.Memberships;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies committed entries to the state machine, batching all that are queued. Owned by the apply thread. */
final class EntryFeeder {
    private static final Logger LOG = LoggerFactory.getLogger(EntryFeeder.class);

    /** A batch that exceeds this size is applied before more entries are added. */
    private static final long MAX_BATCH_BYTES = 4 << 20;

    private final StateMachine machine;
    private final Consumer<ApplyReport> reports;
    private List<Entry> batch = new ArrayList<>();
    private List<StorageApplied> responses = new ArrayList<>();
    private List<ChangeDecision> decisions = new ArrayList<>();
    private final AtomicLong batches = new AtomicLong();
    private long batchBytes;
    private ConfState members;

    /**
     * Creates a feeder.
     *
     * @param reports receives the completed work, on the apply thread
     */
    EntryFeeder(StateMachine machine, Consumer<ApplyReport> reports) {
        this.machine = machine;
        this.reports = reports;
        this.members = Memberships.toConfState(machine.membership());
    }

    void take(StorageApply work) {
        boolean full = false;
        for (var entry : work.entries()) {
            if (entry.type().changesMembership()) {
                applyBatch();
                applyChange(entry);
            } else {
                batch.add(new Entry(entry.index(), entry.term(), entry.data()));
                batchBytes += entry.data().length;
                if (batchBytes > MAX_BATCH_BYTES) {
                    applyBatch();
                    full = true;
                }
            }
        }
        responses.add(work.response());
        if (full) {
            endBatch();
        }
    }

    /** Applies and reports the current batch. Called when the inbox is empty or the batch is full. */
    void endBatch() {
        applyBatch();
        if (!responses.isEmpty()) {
            ApplyReport report = new ApplyReport(responses, decisions);
            responses = new ArrayList<>();
            decisions = decisions.isEmpty() ? decisions : new ArrayList<>();
            reports.accept(report);
        }
    }

    /** Returns a counter that rises while entries are applied. Thread-safe. */
    long progress() {
        return batches.get() + machine.progress();
    }

    /** Adopts the configuration of an installed snapshot. */
    void installed(ConfState newMembers) {
        members = newMembers;
    }

    private void applyBatch() {
        if (!batch.isEmpty()) {
            List<Entry> entries = batch;
            batch = new ArrayList<>(entries.size());
            batchBytes = 0;
            machine.apply(entries);
            batches.incrementAndGet();
        }
    }

    private void applyChange(dev.quoin.consensus.raft.algorithm.message.Entry entry) {
        ConfChange change = ConfChangeCodec.decode(entry);
        ConfState after = Memberships.after(members, change);
        String refusal = change.removesLastVoterOf(members) ? "the change would leave no voter" : "";
        if (change.leavesJoint() || !refusal.isEmpty()) {
            machine.applyMembership(entry.index(), entry.term(), Memberships.toMembership(after));
        } else {
            refusal = machine.applyChange(
                    entry.index(),
                    entry.term(),
                    Memberships.toMemberChange(only(change, entry.index()), change.context()),
                    Memberships.toMembership(after));
        }
        if (refusal.isEmpty()) {
            members = after;
        }
        LOG.info(
                "membership change {} at index {} {}: {}",
                change.shortForm(),
                entry.index(),
                refusal.isEmpty() ? "applied" : "rejected",
                members);
        long id = entry.type() == EntryType.CONF_CHANGE ? ConfChangeCodec.proposalId(entry) : 0;
        decisions.add(new ChangeDecision(entry.index(), id, change, refusal));
    }

    /**
     * Returns the single change that a membership change consists of. Quoin never proposes a change to several members
     * at once, and the state machine API cannot express one.
     */
    private static SingleChange only(ConfChange change, long index) {
        if (change.changes().size() != 1) {
            throw new IllegalStateException("the entry at index " + index + " changes several members at once ("
                    + change.shortForm() + "), which is not supported");
        }
        return change.changes().getFirst();
    }
}
