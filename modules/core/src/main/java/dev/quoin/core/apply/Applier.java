package dev.quoin.core.apply;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.consensus.AheadOfLog;
import dev.quoin.api.consensus.EngineNotes;
import dev.quoin.api.consensus.Entry;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSink;
import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.internal.RareBranch;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageException;
import dev.quoin.core.cluster.ChangeContext;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.ClusterVersion;
import dev.quoin.core.cluster.MemberChanges;
import dev.quoin.core.cluster.MemberVeto;
import dev.quoin.core.etcdformat.LoggedRequests;
import dev.quoin.core.history.AppliedHistory;
import dev.quoin.core.kv.ResponseLimit;
import dev.quoin.core.propose.Envelope;
import dev.quoin.core.propose.PendingRequests;
import dev.quoin.core.propose.Waiter;
import dev.quoin.core.recording.Recorder;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.Outcome;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.snapshot.IncomingSnapshot;
import dev.quoin.core.snapshot.OutgoingSnapshot;
import dev.quoin.core.snapshot.ReplaceableBackend;
import dev.quoin.core.store.RevisionEvents;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.internal.InternalRaftRequest;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine. It applies committed requests to the store, and then notifies watchers and proposers. The result
 * depends only on the entries and the state, so it is the same on all members. Used by the consensus engine's apply
 * thread.
 *
 * <p>A batch of entries is normally one backend transaction. The memory that a batch uses is bounded, no matter how
 * much data its requests touch: a full batch is committed early, a large request is split across several commits (see
 * {@link StoreTxn}), and each response has a {@link ResponseLimit}.
 */
public final class Applier implements StateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);
    private static final String LAST_VERSION_WITH_V2_REQUESTS = "3.5.0";

    private final ReplaceableBackend backend;
    private final Store store;
    private final Operations operations;
    private final MemberChanges changes;
    private final PendingRequests pending;
    private final ApplyListener listener;
    private final ApplyTimes times;
    private final Recorder recorder;
    private final CommandTap tap;
    private final HeapBudget responses;
    private final AheadMark ahead;
    private final NoteRows notes;
    private final AppliedHistory history = new AppliedHistory();
    private final StoreTxn.Listener onLargeRequest = this::firstPartCommitted;
    private long term;
    private volatile long appliedBytes;
    private volatile boolean installing;
    private volatile long lastVoterRemoval;
    private volatile boolean removalSyncFailed;
    private final Envelope envelope = new Envelope();
    private final BatchResponses pendingResponses = new BatchResponses();

    /** The size of the responses in {@link #pendingResponses}. */
    private long pendingResponseBytes;

    /** Creates a state machine whose responses count against {@code responses}. */
    public Applier(
            ReplaceableBackend backend,
            Store store,
            Operations operations,
            MemberChanges changes,
            PendingRequests pending,
            ApplyListener listener,
            ApplyTimes times,
            Recorder recorder,
            CommandTap tap,
            HeapBudget responses) {
        this.responses = responses;
        this.recorder = recorder;
        this.tap = tap;
        this.backend = backend;
        this.store = store;
        this.ahead = new AheadMark(store);
        this.notes = new NoteRows(store);
        this.operations = operations;
        this.changes = changes;
        this.pending = pending;
        this.listener = listener;
        this.times = times;
        load();
    }

    /**
     * Derives the state in memory from the store. Startup and snapshots share this path, so that they cannot differ.
     */
    private void load() {
        term = store.appliedTerm();
        try (StoreView view = store.openView()) {
            history.load(view.backend(), appliedIndex(), term);
        }
        operations.load();
        listener.load();
    }

    /** Returns the summary of the applied entries. Thread-safe. */
    public AppliedHistory history() {
        return history;
    }

    @Override
    public long appliedIndex() {
        return store.backend().appliedIndex();
    }

    @Override
    public Membership membership() {
        try (StoreView view = store.openView()) {
            return ClusterTable.configuration(view.backend());
        }
    }

    @Override
    public long restoreId() {
        try (StoreView view = store.openView()) {
            ClusterHistory origin = ClusterHistory.of(view.backend());
            return origin != null && origin.restored() ? origin.id() : 0;
        }
    }

    @Override
    public void apply(List<Entry> entries) {
        int next = 0;
        while (next < entries.size()) {
            next = applyBatch(entries, next);
        }
    }

    /**
     * Applies entries from list position {@code from} until the batch is full, and commits them. Returns the position
     * of the first entry that was not applied.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only this thread writes appliedBytes.
    private int applyBatch(List<Entry> entries, int from) {
        times.begin();
        StoreTxn txn = store.begin(onLargeRequest);
        long termBefore = term;
        long bytes = 0;
        int next = from;
        try {
            ahead.writeTo(txn);
            notes.writeTo(txn);
            do {
                Entry entry = entries.get(next++);
                bytes += entry.command().length;
                byte[] command = entry.command().length == 0 ? entry.command() : LoggedRequests.toV3(entry.command());
                if (command.length > 0) {
                    applyOne(txn, entry, command);
                }
                history.add(entry.index(), entry.term(), content(command));
                // Advance the term and the applied index last. If a large request is split across several commits, the
                // intermediate commits must carry the previous entry's index and term.
                recordTerm(txn, entry.term());
                txn.applied(entry.index());
            } while (next < entries.size() && !txn.isFull(pendingResponseBytes));
            history.writeTo(txn.tables());
        } catch (RuntimeException | Error e) {
            pendingResponses.discard();
            store.rollback(txn);
            throw e;
        }
        long last = entries.get(next - 1).index();
        List<RevisionEvents> revisions = store.commit(txn, last);
        times.committed();
        appliedBytes += bytes;
        committed(revisions, last);
        if (txn.isBumped()) {
            bumped(txn.revision());
        }
        times.end(next - from);
        if (term != termBefore) {
            pending.termBegun(term);
        }
        return next;
    }

    private void bumped(long revision) {
        LOG.atInfo()
                .addKeyValue("new-latest-revision", revision)
                .log("raised the revision, and marked the history as compacted");
        listener.stateReplaced();
    }

    private void firstPartCommitted(List<RevisionEvents> earlier, long index) {
        RareBranch.REQUEST_COMMITTED_IN_PARTS.reached();
        committed(earlier, index);
        listener.applyingLargeRequest();
    }

    private void committed(List<RevisionEvents> revisions, long index) {
        listener.committed(revisions);
        listener.applied(index);
        pendingResponses.send();
        pendingResponseBytes = 0;
    }

    @Override
    public long chooseSuccessor(List<Long> candidates) {
        return listener.chooseSuccessor(candidates);
    }

    @Override
    public long progress() {
        return store.progress();
    }

    @Override
    public Optional<AheadOfLog> aheadOfLog() {
        return Optional.of(ahead);
    }

    @Override
    public Optional<EngineNotes> notes() {
        return Optional.of(notes);
    }

    /** Fails this member's requests in the batch that is being applied. They still take effect. Thread-safe. */
    public void timeOutBatch() {
        pending.countFailed(pendingResponses.timeOut());
    }

    /** Returns false while a crash could undo the removal of a voter. Thread-safe. */
    public boolean removalsAreDurable() {
        return backend.durableIndex() >= lastVoterRemoval;
    }

    /** Returns true if a full volume keeps the removal of a voter from becoming durable. Thread-safe. */
    public boolean hasUnsyncedRemoval() {
        return removalSyncFailed && !removalsAreDurable();
    }

    /** Returns the total size of the commands applied since startup. Thread-safe. */
    public long appliedBytes() {
        return appliedBytes;
    }

    private void recordTerm(StoreTxn txn, long entryTerm) {
        if (entryTerm != term) {
            term = entryTerm;
            txn.term(entryTerm);
        }
    }

    /** Returns the content of the command that was applied last. An export or an import rewrites two kinds. */
    private long content(byte[] command) {
        return command.length == 0
                        || envelope.operation() == InternalRaftRequest.CLUSTER_MEMBER_ATTR_SET_FIELD_NUMBER
                        || envelope.operation() == InternalRaftRequest.CLUSTER_VERSION_SET_FIELD_NUMBER
                ? AppliedHistory.NO_CONTENT
                : history.contentOf(command);
    }

    /** Begins the transaction of a membership entry. etcd has another context, so the content is only the member ID. */
    private StoreTxn beginChange(long index, long entryTerm, long content) {
        StoreTxn txn = store.begin();
        recordTerm(txn, entryTerm);
        notes.writeTo(txn);
        history.add(index, entryTerm, content);
        history.writeTo(txn.tables());
        return txn;
    }

    private void applyOne(StoreTxn txn, Entry entry, byte[] command) {
        envelope.read(command);
        Waiter waiter = pending.take(envelope.id());
        if (waiter != null) {
            pendingResponses.begin(waiter);
        }
        ResponseLimit limit = new ResponseLimit(responses, waiter != null);
        Outcome outcome = outcome(txn, entry.index(), limit);
        if (recorder.isOn()) {
            recorder.applied(entry.index(), envelope.operation(), command, txn.revision(), outcome);
        }
        txn.endRequest();
        if (txn.isBumped()) {
            // A backup timeline that spanned the bump would seem to have the revisions that were lost.
            tap.stateReplaced();
        } else {
            tap.applied(entry.index(), command, txn.revision());
        }
        times.applied(entry, envelope.operation(), outcome.error() == null);
        byte[] mark = envelope.mark();
        if (mark != null) {
            times.marked(mark, waiter != null);
        }
        if (waiter != null) {
            Outcome sent = limit.omitsRecords() ? Outcome.responseTooLarge(txn.revision()) : outcome;
            byte[] response = sent.response();
            pendingResponseBytes += response == null ? 0 : response.length;
            pendingResponses.finish(sent);
        }
    }

    private Outcome outcome(StoreTxn txn, long index, ResponseLimit limit) {
        try (limit) {
            return Outcome.of(operations.run(txn, envelope, index, limit));
        } catch (RequestException e) {
            return Outcome.of(e.error());
        }
    }

    @Override
    public String applyChange(long index, long entryTerm, MemberChange change, Membership after) {
        StoreTxn txn = beginChange(index, entryTerm, change.memberId());
        boolean removesVoter = change.kind() == MemberChange.Kind.REMOVE
                && ClusterTable.configuration(txn.backend()).voters().contains(change.memberId());
        MemberVeto veto = changes.apply(txn, change);
        if (veto == null) {
            ClusterTable.configuration(txn.tables(), after);
            if (removesVoter) {
                lastVoterRemoval = index;
            }
        }
        store.commit(txn, index);
        if (veto == null) {
            if (removesVoter) {
                syncRemoval();
            }
            listener.memberChanged(change);
        } else {
            RareBranch.MEMBER_CHANGE_VETOED.reached();
        }
        listener.applied(index);
        return veto == null ? "" : veto.text();
    }

    /** If the voters forgot a removal in a crash, they could wait forever for the vote of the removed member. */
    private void syncRemoval() {
        try {
            backend.sync();
            removalSyncFailed = false;
        } catch (StorageException e) {
            // The periodic sync reports a full volume, and tries again.
            if (e.kind() != StorageException.Kind.FULL) {
                throw e;
            }
            removalSyncFailed = true;
        }
    }

    @Override
    public void applyMembership(long index, long entryTerm, Membership after) {
        StoreTxn txn = beginChange(index, entryTerm, AppliedHistory.NO_CONTENT);
        ClusterTable.configuration(txn.tables(), after);
        store.commit(txn, index);
        listener.applied(index);
    }

    @Override
    public byte[] contextForEtcd(MemberChange change) {
        try {
            return ChangeContext.forEtcd(change);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the context of a membership change cannot be decoded", e);
        }
    }

    /**
     * Converts a command for an etcd peer. etcd 3.5 proposes some requests in the legacy v2 format, and expects to
     * receive them in that format. etcd 3.7 exits if it receives the v2 format.
     *
     * <p>The cluster version alone does not show which etcd version the peer runs. An etcd 3.5 member may rejoin after
     * Quoin members have raised the cluster version.
     */
    @Override
    public byte[] commandForEtcd(byte[] command, long member) {
        if (!LoggedRequests.isV2(command) || LoggedRequests.publishes(command, member)) {
            return command;
        }
        try (StoreView view = store.openView()) {
            String agreed = ClusterTable.version(view.backend());
            return agreed == null || !ClusterVersion.isAbove(agreed, LAST_VERSION_WITH_V2_REQUESTS)
                    ? command
                    : LoggedRequests.toV3(command);
        }
    }

    @Override
    public SnapshotSource openSnapshot() {
        StoreView view = store.openView();
        ReadView rows = view.backend();
        SnapshotMeta meta = new SnapshotMeta(appliedIndex(), term, ClusterTable.configuration(rows));
        return backend.transfers().withFiles(new OutgoingSnapshot(meta, view), store.inUseBytes());
    }

    @Override
    public SnapshotSink beginInstall(SnapshotMeta meta) {
        SnapshotSink sink = new IncomingSnapshot(meta, backend, this::replace, () -> installing = false);
        installing = true;
        return sink;
    }

    /**
     * Returns true, because staging does not affect the current state. Until a snapshot sink is committed, it writes
     * only to a separate backend.
     */
    @Override
    public boolean stagesSnapshots() {
        return true;
    }

    /** Returns true while a snapshot is being installed. Thread-safe. */
    public boolean isInstalling() {
        return installing;
    }

    private void replace(Runnable swap) {
        // Tell the tap first, so that no reader of the new state can believe that the tap saw all of its commands.
        tap.stateReplaced();
        store.replace(swap);
        load();
        pending.entriesSkipped(term);
        recorder.stateReplaced(appliedIndex());
        listener.stateReplaced();
        listener.applied(appliedIndex());
    }

    @Override
    public void leaderChanged(long term, long leaderId) {
        listener.leaderChanged(term, leaderId);
    }

    @Override
    public void appended(long index, byte[] command) {
        listener.appended(index, command);
    }
}
