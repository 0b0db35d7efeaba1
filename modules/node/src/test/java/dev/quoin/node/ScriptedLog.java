package dev.quoin.node;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.Entry;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.core.cluster.ChangeContext;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An in-memory consensus engine for a single member. A test can make it lose its leader, reject proposals or delay
 * barriers.
 */
final class ScriptedLog implements ConsensusNode {
    private static final long TERM = 2;

    final List<byte[]> commands = new ArrayList<>();
    final List<Priority> priorities = new ArrayList<>();
    /** True while the engine's thread runs a callback. */
    boolean onEngineThread;

    /** Runs after the state machine has vetoed a membership change, and before the caller is notified. */
    Runnable afterVeto = () -> {};

    boolean loseLeadershipAtNextProposal;
    boolean loseNextProposal;
    int barriers;
    boolean closed;
    boolean isolated;
    String trouble = "";

    private final StateMachine machine;
    private final long memberId;
    private final Agent agent;
    private final Host host;
    private final List<Completion<Long>> heldBarriers = new ArrayList<>();
    private long index;
    private long leaderId;
    private long applyNanos;
    private long busyUntil;
    private boolean holdBarriers;
    private boolean readSafe;
    private boolean learner;
    private final Set<Long> voters = new HashSet<>();

    ScriptedLog(Host host, StateMachine machine, long memberId, List<MemberChange> founders) {
        this.machine = machine;
        this.host = host;
        this.memberId = memberId;
        this.agent = host.startAgent("log", 1 << 12, () -> {});
        voters.add(memberId);
        this.index = founders.isEmpty() ? machine.appliedIndex() : 0;
        for (MemberChange founder : founders) {
            machine.applyChange(++index, TERM, founder, membership());
        }
    }

    private Membership membership() {
        return new Membership(Set.copyOf(voters), Set.of(), Set.of(), Set.of(), false);
    }

    @Override
    public void start() {
        lead(memberId);
    }

    /** Sets the leader, or 0 for none. */
    void lead(long id) {
        leaderId = id;
        machine.leaderChanged(TERM, id);
    }

    /** Applies a change that has no waiting caller. */
    void apply(MemberChange change) {
        machine.applyChange(++index, TERM, change, membership());
    }

    /** Adds a voter to the state and to the engine's configuration. */
    void addVoter(long id, String url) {
        voters.add(id);
        apply(ChangeContext.change(
                MemberChange.Kind.ADD_VOTER,
                Member.newBuilder().setID(id).addPeerURLs(url).build(),
                true));
    }

    /** Applies a command that another member has proposed. */
    void apply(InternalRaftRequest.Builder command) {
        machine.apply(List.of(new Entry(++index, TERM, command.build().toByteArray())));
    }

    /** Sets the time that each command takes to apply. */
    void applyEvery(Duration time) {
        applyNanos = time.toNanos();
        busyUntil = host.clock().nanoTime();
    }

    void learner(boolean on) {
        learner = on;
    }

    void readSafe(boolean on) {
        readSafe = on;
    }

    /** Delays barriers until {@link #releaseBarriers}. */
    void holdBarriers() {
        holdBarriers = true;
    }

    void releaseBarriers() {
        holdBarriers = false;
        onThread(() -> {
            heldBarriers.forEach(done -> done.done(index));
            heldBarriers.clear();
        });
    }

    private void onThread(Runnable task) {
        agent.offer(() -> {
            onEngineThread = true;
            try {
                task.run();
            } finally {
                onEngineThread = false;
            }
        });
    }

    @Override
    public boolean propose(byte[] command, Priority priority, DropListener onDropped) {
        commands.add(command);
        priorities.add(priority);
        if (loseNextProposal) {
            loseNextProposal = false;
            return true;
        }
        if (loseLeadershipAtNextProposal) {
            loseLeadershipAtNextProposal = false;
            leaderId = 0;
            onThread(() -> lead(0));
        }
        if (leaderId == 0) {
            onThread(() -> onDropped.dropped(ClusterException.Reason.NO_LEADER));
        } else if (applyNanos > 0) {
            long now = host.clock().nanoTime();
            busyUntil = Math.max(busyUntil, now) + applyNanos;
            agent.schedule(busyUntil - now, () -> machine.apply(List.of(new Entry(++index, TERM, command))));
        } else {
            agent.offer(() -> machine.apply(List.of(new Entry(++index, TERM, command))));
        }
        return true;
    }

    @Override
    public void readBarrier(Completion<Long> done) {
        barriers++;
        if (holdBarriers) {
            heldBarriers.add(done);
        } else {
            onThread(() -> done.done(index));
        }
    }

    @Override
    public boolean isIsolated() {
        return isolated;
    }

    @Override
    public String trouble() {
        return trouble;
    }

    @Override
    public boolean isReadSafeNow() {
        return readSafe;
    }

    @Override
    public void change(MemberChange change, Completion<Membership> done) {
        agent.offer(() -> {
            String refusal = machine.applyChange(++index, TERM, change, membership());
            if (!refusal.isEmpty()) {
                afterVeto.run();
            }
            onThread(() -> reply(refusal, done));
        });
    }

    private void reply(String refusal, Completion<Membership> done) {
        if (refusal.isEmpty()) {
            done.done(membership());
        } else {
            done.failed(new ClusterException(ClusterException.Reason.REJECTED, refusal));
        }
    }

    @Override
    public void transferLeader(long to, Completion<Void> done) {
        done.failed(new ClusterException(ClusterException.Reason.BAD_TRANSFEREE, "nobody else is here"));
    }

    @Override
    public ConsensusStatus status() {
        boolean leads = leaderId == memberId;
        return new ConsensusStatus(TERM, leaderId, leads, learner, index, index, 1, index, 0, membership(), Map.of());
    }

    @Override
    public void compact(long upTo) {
        // There is no log to compact.
    }

    @Override
    public void close() {
        closed = true;
        agent.close();
    }
}
