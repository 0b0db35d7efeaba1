package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.consensus.ElectionLimit;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Ready;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.StepResult;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import dev.quoin.consensus.raft.algorithm.message.Append;
import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.Message;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import dev.quoin.consensus.raft.algorithm.message.ReadIndex;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.message.StorageAppended;
import dev.quoin.consensus.raft.algorithm.message.TimeoutNow;
import dev.quoin.consensus.raft.coverage.RaftBranch;
import dev.quoin.consensus.raft.runtime.member.ChangeDecision;
import dev.quoin.consensus.raft.runtime.member.ConfHistory;
import dev.quoin.consensus.raft.runtime.member.Memberships;
import dev.quoin.consensus.raft.runtime.member.PendingChanges;
import dev.quoin.consensus.raft.runtime.member.PendingReadmissions;
import dev.quoin.consensus.raft.runtime.member.PendingTransfers;
import dev.quoin.consensus.raft.runtime.propose.Admission;
import dev.quoin.consensus.raft.runtime.propose.ProposalQueue;
import dev.quoin.consensus.raft.runtime.propose.WriteStages;
import dev.quoin.consensus.raft.runtime.snapshot.OutgoingSnapshots;
import dev.quoin.consensus.raft.runtime.snapshot.SnapshotRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Drives the Raft algorithm in rounds. Each round passes the algorithm the input that has arrived since the last round,
 * and then dispatches the resulting work. Owned by the raft thread.
 */
final class RaftDriver {
    private final RaftNode node;
    private final RaftWork work;
    private final StateMachine machine;
    private final PeerLinks links;
    private final OutgoingSnapshots snapshots;
    private final Admission admission;
    private final UnconfirmedProposals unconfirmed;
    private final ReadBarriers reads;
    private final PendingChanges changes;
    private final PendingTransfers transfers;
    private final PendingReadmissions readmissions = new PendingReadmissions();
    private final ConfHistory history = new ConfHistory();
    private final PublishedStatus published;
    private final WriteStages stages;
    private final ElectionLog elections;
    private final StallMonitor stalls;
    private final PeerContact contact;
    private final EarlyElection earlyElection;
    private final long maxAheadBytes;
    private ElectionLimit limit = ElectionLimit.NONE;
    private long applied;
    private long deliveredIndex;

    /** The index of the last snapshot whose configuration the algorithm has adopted. */
    private long restoredIndex;

    private long writtenCommit;
    private long reportedTerm;
    private long reportedLeader;
    private @Nullable Snapshot arrived;

    /** The trackers of pending requests. */
    record Trackers(
            Admission admission,
            UnconfirmedProposals unconfirmed,
            ReadBarriers reads,
            PendingChanges changes,
            PendingTransfers transfers) {}

    /** The components that report the member's status, metrics and log lines. */
    record Reporters(PublishedStatus published, WriteStages stages, ElectionLog elections, StallMonitor stalls) {}

    RaftDriver(
            RaftNode node,
            long applied,
            RaftWork work,
            StateMachine machine,
            PeerLinks links,
            OutgoingSnapshots snapshots,
            Trackers trackers,
            Reporters reporters,
            RaftOptions options) {
        this.node = node;
        this.applied = applied;
        this.work = work;
        this.machine = machine;
        this.links = links;
        this.snapshots = snapshots;
        this.admission = trackers.admission;
        this.unconfirmed = trackers.unconfirmed;
        this.reads = trackers.reads;
        this.changes = trackers.changes;
        this.transfers = trackers.transfers;
        this.published = reporters.published;
        this.stages = reporters.stages;
        this.elections = reporters.elections;
        this.stalls = reporters.stalls;
        this.contact = new PeerContact(node, links::send, stalls::isApplyDelayed, options.electionTicks());
        this.maxAheadBytes = options.windowBytes();
        this.earlyElection = new EarlyElection(node, contact, elections);
        history.put(applied, node.config());
    }

    /** Initializes the log of a new cluster. */
    void bootstrap(List<Entry> members) {
        node.bootstrap(members);
    }

    /**
     * Advances the election timer by {@code ticks}, so that this member campaigns soon after it starts. No campaign can
     * succeed until a quorum is running. If this member's start completes the quorum, its early campaign gives the
     * cluster a leader quickly. If a leader already exists, the campaign is harmless, because that leader's followers
     * refuse to vote.
     */
    void advance(int ticks) {
        for (int i = 0; i < ticks && node.role() == Role.FOLLOWER; i++) {
            node.tick();
        }
    }

    void tick() {
        long now = work.now();
        stalls.tick(node, deliveredIndex > applied);
        admission.tick(stalls.isApplyDelayed(), now);
        if (stalls.shouldTransfer(node)) {
            // Append waiting proposals first. Entries in the log survive the transfer, but forwarded proposals that are
            // still waiting here do not.
            admission.admit(node, now);
            stalls.transfer(node);
        }
        elections.watch(node, "no leader is known", node::tick);
        contact.tick();
        earlyElection.tick();
        if (stalls.isLogWaiting()) {
            acknowledgeDurablePrefix();
        }
        unconfirmed.tick(node.term());
        reads.tick(node, now);
        changes.tick(now);
        transfers.tick(now);
        readmissions.tick(node);
        snapshots.tick(now);
        published.logOverloadChange();
        if (node.committed() != writtenCommit) {
            writtenCommit = node.committed();
            work.writeCommit();
        }
    }

    /**
     * Tells the leader where to continue while the disk holds back the usual responses. A leader that is still probing
     * would otherwise repeat one append. This response need not wait, because its entries are both durable and
     * committed.
     */
    private void acknowledgeDurablePrefix() {
        long index = Math.min(node.stableIndex(), node.committed());
        if (node.role() == Role.FOLLOWER && node.lead() != 0 && index > 0 && !work.isInstalling()) {
            links.send(AppendResponse.accepted(node.id(), node.lead(), node.term(), index));
        }
    }

    /**
     * Returns true if ticks may be infrequent: this member sends no heartbeats, and has no pending log or apply work to
     * monitor for stalls.
     */
    boolean canTickSlowly() {
        return published.leadsWithoutFollowers() && !work.isWriting() && deliveredIndex <= applied;
    }

    void propose(ProposalQueue.Proposal proposal) {
        admission.add(proposal);
    }

    void read(Completion<Long> read) {
        admission.onRead(work.now());
        reads.add(read);
    }

    void change(MemberChange change, Completion<Membership> done) {
        long id = changes.nextId();
        Entry proposal = ConfChangeCodec.singleProposal(id, Memberships.toSingleChange(change), change.context());
        boolean leads = node.role() == Role.LEADER;
        if (node.proposeEntry(proposal) == StepResult.PROPOSAL_DROPPED) {
            boolean leaderless = node.lead() == 0;
            done.failed(new ClusterException(
                    leaderless ? ClusterException.Reason.NO_LEADER : ClusterException.Reason.LEADER_CHANGED,
                    leaderless ? "there is no leader" : "leadership is being transferred"));
        } else {
            changes.add(id, done, work.now(), leads);
        }
    }

    void transfer(long to, Completion<Void> done) {
        transfers.begin(node, to, done, work.now());
    }

    void limitElections(ElectionLimit latest) {
        if (latest != limit) {
            limit = latest;
            node.limitElections(latest.lastIndex(), latest.lastTerm(), latest.minTerm());
        }
    }

    void readmit(long member, Completion<ElectionLimit> done) {
        readmissions.begin(node, member, done);
    }

    void receive(PeerLinks.Received received) {
        if (received.message() instanceof Propose forwarded) {
            admission.add(received.number(), forwarded, work.now());
            return;
        }
        if (SnapshotRequest.minIndex(received.message()) > 0) {
            snapshots.requested(received.message());
            return;
        }
        contact.received(received.message());
        earlyElection.received(received.message());
        if (contact.isFromLeader(received.message())) {
            admission.heardLeader(received.message().term(), received.acceptsBound());
            if (received.acceptsRepeats()) {
                unconfirmed.leaderAcceptsRepeats(received.message().term());
            }
        }
        if (received.message() instanceof Append && work.isLogFull()) {
            // Drop the append. The leader resends it, as it would if the network had lost it.
            return;
        }
        if (received.message() instanceof ReadIndex) {
            admission.onRead(work.now());
        }
        if (!(received.message() instanceof TimeoutNow)) {
            node.step(received.message());
        } else if (!stalls.declinesLeadership()) {
            elections.watchTransfer(node, () -> node.step(received.message()));
        }
    }

    /**
     * Lets the algorithm use entries that were just loaded from disk. The entries are available only during this call.
     */
    void entriesLoaded() {
        node.entriesLoaded();
        round();
    }

    void exited(long peer) {
        contact.exited(peer);
        earlyElection.exited(peer);
    }

    void unreachable(long peer) {
        node.reportUnreachable(peer);
        if (peer == node.lead()) {
            reads.leaderUnreachable();
        }
    }

    /** Offers a received, durable snapshot to the algorithm, and discards it if it is not needed. */
    void snapshotArrived(InstallSnapshot message) {
        arrived = message.snapshot();
        if (!SnapshotRequest.isResponse(message)) {
            node.step(message);
            round();
        }
        // If the received snapshot is a duplicate of the one being installed, the two share a file name. The file must
        // then not be discarded.
        if (arrived != null
                && (machine.stagesSnapshots() || arrived.index() != restoredIndex || !work.isInstalling())) {
            work.discard(arrived);
        }
        arrived = null;
    }

    void snapshotOpened(SnapshotSource source) {
        snapshots.opened(source, work.now());
    }

    void snapshotSent(long peer, boolean delivered) {
        if (!delivered) {
            RaftBranch.RAFT_SNAPSHOT_FAILED.reached();
        }
        snapshots.ended(peer, delivered, work.now());
        node.reportSnapshot(peer, delivered);
    }

    /** Handles the responses to requests that the log thread has made durable. */
    void written(int requests, List<Message> responses) {
        work.written(requests);
        for (Message response : responses) {
            if (response instanceof StorageAppended appended && appended.snapshot() != null) {
                Snapshot snapshot = appended.snapshot();
                history.put(snapshot.index(), snapshot.confState());
                work.install(snapshot);
            }
            node.step(response);
        }
    }

    void installed(long index) {
        applied = Math.max(applied, index);
    }

    void applied(ApplyReport report) {
        for (ChangeDecision decision : report.changes()) {
            // Skip changes that a restored snapshot already includes. The algorithm can restore a snapshot while the
            // apply thread is still working on earlier entries.
            if (decision.accepted() && decision.index() > restoredIndex) {
                history.put(decision.index(), node.applyConfChange(decision.change()));
            } else if (decision.accepted()) {
                RaftBranch.RAFT_CHANGE_OVERTAKEN_BY_SNAPSHOT.reached();
            }
        }
        report.responses().forEach(node::step);
        applied = report.lastIndex();
        if (!report.changes().isEmpty()) {
            // Publish first, so that a caller that waited for a change sees it in the status.
            publish();
            report.changes().forEach(decision -> changes.decided(decision, Memberships.toMembership(node.config())));
        }
        if (applied >= node.committed()) {
            campaignIfAlone();
        }
    }

    /**
     * Campaigns immediately if this member is the only voter. The attempt has no effect while a committed membership
     * change is unapplied, because the algorithm then refuses to campaign.
     */
    void campaignIfAlone() {
        if (node.lead() == 0 && node.role() == Role.FOLLOWER && isSoleVoter()) {
            elections.watch(node, "there is no other voter", node::campaign);
        }
    }

    /**
     * Compacts the log up to {@code wanted}, but keeps the entries that an outgoing snapshot needs. Does nothing if the
     * configuration at the compaction index is unknown.
     */
    void compact(long wanted) {
        long upTo = Math.min(Math.min(wanted, node.stableIndex()), snapshots.maxCompactionIndex());
        ConfState members = history.at(upTo);
        if (upTo <= applied && members != null) {
            work.compact(upTo, members);
            history.forgetBefore(upTo);
        }
    }

    /** Processes all work that has accumulated since the last round. */
    void round() {
        if (admission.hasWaiting()) {
            if (reportedLeader != 0 && reportedLeader != node.lead()) {
                admission.leaderLost();
            }
            admission.admit(node, work.now());
        }
        reads.begin(node, work.now());
        node.setAppliesAhead(stalls.isLogSlow() && work.canApplyAhead(maxAheadBytes));
        while (node.hasReady()) {
            dispatch(node.ready());
        }
        publish();
        reads.applied(applied);
    }

    /** Returns the highest index that is applied and durable locally and, on a leader, replicated to all members. */
    long settledIndex() {
        long local = Math.min(applied, node.stableIndex());
        return node.role() == Role.LEADER ? Math.min(local, node.minMatch()) : local;
    }

    long lastIndex() {
        return node.lastIndex();
    }

    /** Returns true if this leader has deferred sending its commit index to some follower. */
    boolean hasDeferredCommit() {
        return node.hasDeferredCommit();
    }

    void flushCommit() {
        node.flushCommit();
    }

    private void publish() {
        published.publish(node, applied, work.now());
        published.setIsolated(contact.isIsolated());
    }

    void stop() {
        admission.stop();
        reads.stop();
        changes.stop();
        transfers.stop();
        readmissions.stop();
        snapshots.closePrepared();
    }

    private void dispatch(Ready ready) {
        if (ready.softState() != null || node.term() != reportedTerm) {
            leadership();
        }
        preview(ready.entries());
        for (PeerMessage message : ready.messages()) {
            send(message);
        }
        if (ready.append() != null) {
            Snapshot snapshot = ready.append().snapshot();
            if (snapshot != null) {
                restoredIndex = snapshot.index();
                arrived = null;
            }
            work.append(ready.append()).forEach(this::deliver);
        }
        if (ready.apply() != null) {
            deliveredIndex = ready.apply().entries().getLast().index();
            work.apply(ready.apply(), node.stableIndex());
            stages.committed(node.committed(), work.now());
        }
        changes.appended(ready.entries());
        ready.readStates().forEach(reads::onResponse);
    }

    /** Reports new entries. This must precede the messages, because a follower may apply the entries first. */
    private void preview(List<Entry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            published.appended(entry);
            if (!entry.type().changesMembership()) {
                unconfirmed.appended(entry.data());
                machine.appended(entry.index(), entry.data());
            }
        }
    }

    private void deliver(Message response) {
        if (response instanceof PeerMessage toPeer && response.to() != node.id()) {
            send(toPeer);
        } else {
            node.step(response);
        }
    }

    private void send(PeerMessage message) {
        if (message instanceof InstallSnapshot install) {
            snapshots.send(install);
        } else if (!links.send(message) && message instanceof Append) {
            node.reportUnreachable(message.to());
        }
    }

    private void leadership() {
        published.roleChanged(node);
        if (node.lead() == reportedLeader && (node.term() == reportedTerm || node.lead() == 0)) {
            reportedTerm = node.term();
            return;
        }
        reportedTerm = node.term();
        reportedLeader = node.lead();
        stages.leaderChanged();
        machine.leaderChanged(reportedTerm, reportedLeader);
        transfers.leaderIs(reportedLeader);
        reads.leaderChanged(node, work.now());
    }

    private boolean isSoleVoter() {
        ConfState config = node.config();
        return !config.isJoint()
                && config.voters().size() == 1
                && config.voters().contains(node.id());
    }
}
