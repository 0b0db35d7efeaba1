package com.example.single;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.Entry;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.host.Agent;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The only voter of its cluster, so a command is committed as soon as it is durable. Callers queue their requests. One
 * agent owns the log and the state machine, and handles all queued requests in a round, with one sync.
 */
final class SingleNode implements ConsensusNode {
    private static final int MAX_QUEUED = 10_000;
    private static final long MAX_QUEUED_BYTES = 16 << 20;

    private record Proposal(byte[] command, DropListener listener) {}

    private final ConsensusContext context;
    private final StateMachine machine;
    private final long id;
    private volatile ConsensusStatus status;
    private volatile boolean closed;

    // Guarded by this. No callback runs under the lock, because a callback may call the engine.
    private final List<Proposal> proposals = new ArrayList<>();
    private final List<Completion<Long>> barriers = new ArrayList<>();
    private long queuedBytes;
    private long compactable;
    private boolean roundScheduled;
    private Agent agent;

    // Owned by the agent while it runs.
    private final Log log;
    private Batch appended;
    private Membership membership;
    private long applied;
    private long compacted;
    private boolean leads;

    SingleNode(ConsensusContext context, Log log) {
        this.context = context;
        this.log = log;
        machine = context.stateMachine();
        id = context.identity().memberId();
        applied = machine.appliedIndex();
        membership = machine.membership();
        publishStatus();
    }

    @Override
    public void start() {
        context.peers().start(new NoPeers());
        synchronized (this) {
            agent = context.host().startAgent("apply", 16, () -> {});
            scheduleRound();
        }
    }

    @Override
    public boolean propose(byte[] command, Priority priority, DropListener onDropped) {
        // Urgent commands get more space, so that client writes cannot crowd out the revocation of leases.
        int factor = priority == Priority.NORMAL ? 1 : 2;
        synchronized (this) {
            if (!closed) {
                if (proposals.size() >= factor * MAX_QUEUED || queuedBytes >= factor * MAX_QUEUED_BYTES) {
                    return false;
                }
                proposals.add(new Proposal(command, onDropped));
                queuedBytes += command.length;
                scheduleRound();
                return true;
            }
        }
        onDropped.dropped(Reason.STOPPED);
        return true;
    }

    @Override
    public void readBarrier(Completion<Long> done) {
        synchronized (this) {
            if (!closed && barriers.size() < MAX_QUEUED) {
                barriers.add(done);
                scheduleRound();
                return;
            }
        }
        done.failed(closed ? stopped() : new ClusterException(Reason.OVERLOADED, "too many reads are waiting"));
    }

    /** The member leads only after it has replayed its log, and no other member can acknowledge a write (rule 10). */
    @Override
    public boolean isReadSafeNow() {
        return !closed && status.leader();
    }

    @Override
    public synchronized void compact(long upTo) {
        compactable = Math.max(compactable, upTo);
        scheduleRound();
    }

    @Override
    public void change(MemberChange change, Completion<Membership> done) {
        done.failed(new ClusterException(Reason.UNSUPPORTED, "this engine cannot change the membership"));
    }

    @Override
    public void transferLeader(long memberId, Completion<Void> done) {
        done.failed(new ClusterException(Reason.UNSUPPORTED, "this engine cannot transfer leadership"));
    }

    @Override
    public ConsensusStatus status() {
        return status;
    }

    @Override
    public long room() {
        return context.host().disk().room(context.directory());
    }

    /** At most one round waits in the agent's inbox, so the inbox cannot overflow. */
    private synchronized void scheduleRound() {
        if (agent != null && !closed && !roundScheduled) {
            roundScheduled = agent.offer(this::runRound);
        }
    }

    private void runRound() {
        List<Proposal> batch;
        List<Completion<Long>> reads;
        long upTo;
        synchronized (this) {
            roundScheduled = false;
            queuedBytes = 0;
            batch = drain(proposals);
            reads = drain(barriers);
            upTo = compactable;
        }
        try {
            applyDurableEntries();
            if (upTo > compacted) {
                log.rewrite(upTo);
                compacted = upTo;
            }
            publishStatus();
            reads.forEach(read -> read.done(applied));
            append(batch);
        } catch (IOException e) {
            context.host().fatal("cannot use the log in " + context.directory(), e);
        }
    }

    /** Replays the log in the first round. Later rounds apply the batch of the round before. */
    private void applyDurableEntries() throws IOException {
        if (appended == null) {
            log.forEach(this::apply);
            return;
        }
        apply(appended);
        if (!leads) {
            leads = true;
            machine.leaderChanged(log.term(), id);
        }
    }

    /**
     * Appends a batch, which the next round applies. In the kit's virtual time, a sync returns at once, and ends only
     * before the agent's next task. An engine with several members would also replicate the batch here (rule 6).
     */
    private void append(List<Proposal> batch) throws IOException {
        List<byte[]> commands = new ArrayList<>();
        if (!leads) {
            // Each start begins a term with an empty entry, which makes the term durable (rule 15).
            commands.add(new byte[0]);
        }
        for (Proposal proposal : batch) {
            proposal.listener().begun();
            commands.add(proposal.command());
        }
        if (!commands.isEmpty()) {
            appended = log.append(leads ? log.term() : log.term() + 1, commands);
            scheduleRound();
        }
    }

    private void apply(Batch batch) {
        List<Entry> entries = batch.entriesAfter(applied);
        if (entries.isEmpty()) {
            return;
        }
        if (batch.firstIndex() == 1) {
            addFounder(entries.getFirst());
        } else {
            machine.apply(entries);
        }
        applied = batch.lastIndex();
    }

    /** Applies the change that adds this member, which precedes all commands (rule 7). */
    private void addFounder(Entry entry) {
        membership = new Membership(Set.of(id), Set.of(), Set.of(), Set.of(), false);
        MemberChange change = new MemberChange(MemberChange.Kind.ADD_VOTER, id, entry.command());
        String veto = machine.applyChange(entry.index(), entry.term(), change, membership);
        if (!veto.isEmpty()) {
            throw new IllegalStateException("the state machine refused the first member: " + veto);
        }
    }

    private void publishStatus() {
        status = new ConsensusStatus(
                log.term(),
                leads ? id : 0,
                leads,
                /* learner= */ false,
                /* commitIndex= */ log.lastIndex(),
                applied,
                log.firstIndex(),
                log.lastIndex(),
                log.bytes(),
                membership,
                Map.of());
    }

    @Override
    public void close() {
        List<Proposal> dropped;
        List<Completion<Long>> reads;
        Agent running;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            dropped = drain(proposals);
            reads = drain(barriers);
            running = agent;
        }
        context.peers().close();
        if (running != null) {
            running.close();
        }
        dropped.forEach(proposal -> proposal.listener().dropped(Reason.STOPPED));
        reads.forEach(read -> read.failed(stopped()));
        try {
            log.close();
        } catch (IOException e) {
            throw new ClusterException(Reason.IO, "cannot close the log in " + context.directory(), e);
        }
    }

    private static <T> List<T> drain(List<T> queue) {
        List<T> all = List.copyOf(queue);
        queue.clear();
        return all;
    }

    private static ClusterException stopped() {
        return new ClusterException(Reason.STOPPED, "the engine has stopped");
    }
}
