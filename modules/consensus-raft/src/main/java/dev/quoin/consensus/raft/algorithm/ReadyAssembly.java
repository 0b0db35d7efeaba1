package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.log.Applying;
import dev.quoin.consensus.raft.algorithm.log.RaftLog;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.Message;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.message.StorageAppend;
import dev.quoin.consensus.raft.algorithm.message.StorageAppended;
import dev.quoin.consensus.raft.algorithm.message.StorageApplied;
import dev.quoin.consensus.raft.algorithm.message.StorageApply;
import dev.quoin.consensus.raft.algorithm.read.ReadState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds each {@link Ready} from the work that has accumulated since the previous one. */
final class ReadyAssembly {
    private final RaftState raft;
    private final RaftLog log;
    private final Applying applying;
    private final boolean async;
    /**
     * Whether committed entries may be delivered for applying before they are stable. This is true with synchronous
     * writes: the caller writes entries before it applies them, so one {@link Ready} can ask for both.
     */
    private final boolean applyUnstable;

    private SoftState deliveredSoft = new SoftState(RaftState.NONE, Role.FOLLOWER);
    private HardState deliveredHard = HardState.EMPTY;
    private List<Message> stepsOnAdvance = List.of();

    ReadyAssembly(RaftState raft) {
        this.raft = raft;
        log = raft.log;
        applying = raft.log.applying();
        async = raft.config.asyncStorageWrites();
        applyUnstable = !async;
    }

    /** Marks the current soft and hard state as known to the caller. */
    void markStateDelivered() {
        deliveredSoft = raft.softState();
        deliveredHard = raft.hardState();
    }

    /** Makes the next {@link Ready} include the hard state. */
    void assumeNothingStored() {
        deliveredHard = HardState.EMPTY;
    }

    boolean hasReady() {
        return softChanged()
                || hardChanged()
                || log.nextSnapshot() != null
                || !raft.outbox.isEmpty()
                || log.hasNextEntries()
                || applying.hasNext(applyUnstable)
                || !raft.readStates.isEmpty();
    }

    Ready take() {
        if (!stepsOnAdvance.isEmpty()) {
            throw raft.trace.fatal("ready() was called again before advance()");
        }
        List<Entry> entries = log.nextEntries();
        Snapshot snapshot = log.nextSnapshot();
        List<Entry> committed = applying.next(applyUnstable);
        boolean mustSync = !entries.isEmpty() || raft.term != deliveredHard.term() || raft.vote != deliveredHard.vote();
        HardState hard = takeHard();
        List<PeerMessage> messages = raft.outbox.takeNow();
        List<Message> afterAppend = raft.outbox.takeAfterAppend();
        @Nullable StorageAppended appended = appended(snapshot);
        @Nullable StorageApplied applied = committed.isEmpty() ? null : new StorageApplied(raft.id, committed);
        @Nullable StorageAppend append = null;
        if (async) {
            boolean work = !entries.isEmpty() || hard != null || snapshot != null || !afterAppend.isEmpty();
            addIfAny(afterAppend, appended);
            append =
                    work ? new StorageAppend(hard, entries, snapshot, mustSync || snapshot != null, afterAppend) : null;
        } else {
            deferUntilAdvance(messages, afterAppend, appended, applied);
        }
        @Nullable StorageApply apply = async && applied != null ? new StorageApply(committed, applied) : null;
        accept(committed);
        return new Ready(
                takeSoft(), hard, takeReads(), entries, snapshot, committed, messages, mustSync, append, apply);
    }

    /** Returns the local messages that were deferred until the last {@link Ready} was processed. */
    List<Message> advance() {
        if (async) {
            throw raft.trace.fatal("advance() is only for synchronous storage writes");
        }
        List<Message> steps = stepsOnAdvance;
        stepsOnAdvance = List.of();
        return steps;
    }

    /**
     * Builds the response that the log thread delivers once all currently unstable state is durable. The member ignores
     * a response whose term is outdated, so the response to an earlier {@link Ready} may have had no effect. The new
     * response therefore refers to the last unstable entry, even if an earlier {@code Ready} already included that
     * entry.
     */
    private @Nullable StorageAppended appended(@Nullable Snapshot snapshot) {
        if (log.hasUnstableEntries()) {
            return new StorageAppended(raft.id, raft.term, log.lastIndex(), log.lastTerm(), snapshot);
        }
        return snapshot == null ? null : new StorageAppended(raft.id, raft.term, 0, 0, snapshot);
    }

    private void deferUntilAdvance(
            List<PeerMessage> messages,
            List<Message> afterAppend,
            @Nullable StorageAppended appended,
            @Nullable StorageApplied applied) {
        List<Message> steps = new ArrayList<>();
        for (Message message : afterAppend) {
            if (message.to() == raft.id) {
                steps.add(message);
            } else if (message instanceof PeerMessage toPeer) {
                messages.add(toPeer);
            }
        }
        addIfAny(steps, appended);
        addIfAny(steps, applied);
        stepsOnAdvance = steps;
    }

    private void accept(List<Entry> committed) {
        log.acceptUnstable();
        if (!committed.isEmpty()) {
            applying.accept(committed, applyUnstable);
        }
    }

    private boolean softChanged() {
        return raft.lead != deliveredSoft.lead() || raft.role != deliveredSoft.role();
    }

    private boolean hardChanged() {
        return raft.term != deliveredHard.term()
                || raft.vote != deliveredHard.vote()
                || log.committed() != deliveredHard.commit();
    }

    private @Nullable SoftState takeSoft() {
        if (!softChanged()) {
            return null;
        }
        deliveredSoft = raft.softState();
        return deliveredSoft;
    }

    private @Nullable HardState takeHard() {
        if (!hardChanged()) {
            return null;
        }
        deliveredHard = raft.hardState();
        return deliveredHard;
    }

    private List<ReadState> takeReads() {
        if (raft.readStates.isEmpty()) {
            return List.of();
        }
        List<ReadState> taken = raft.readStates;
        raft.readStates = new ArrayList<>();
        return taken;
    }

    private static void addIfAny(List<Message> list, @Nullable Message message) {
        if (message != null) {
            list.add(message);
        }
    }
}
