package dev.quoin.consensus.raft.algorithm.support;

import dev.quoin.consensus.raft.algorithm.RaftConfigBuilder;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.confchange.ChangeType;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChange;
import dev.quoin.consensus.raft.algorithm.confchange.SingleChange;
import dev.quoin.consensus.raft.algorithm.confchange.Transition;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.StorageAppend;
import dev.quoin.consensus.raft.algorithm.message.StorageApply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

/**
 * Drives members with seeded random faults: lost, duplicated and reordered messages, slow disks and state machines,
 * crashes that lose unwritten state, broken links, and membership changes. {@link SafetyChecker} checks the results.
 */
public final class Chaos {
    private static final int MEMBERS = 5;

    private final Random random;
    private final SafetyChecker promises = new SafetyChecker();
    private final Map<Long, Peer> peers = new TreeMap<>();
    private final List<PeerMessage> wire = new ArrayList<>();
    private final boolean[][] broken = new boolean[MEMBERS + 1][MEMBERS + 1];
    private final boolean changes;
    private long commands;
    private long readIds;

    /**
     * Creates a group from a seed.
     *
     * @param changes whether the random steps include membership changes
     */
    public Chaos(long seed, boolean changes) {
        this.random = new Random(seed);
        this.changes = changes;
        for (long id = 1; id <= MEMBERS; id++) {
            peers.put(id, Peer.create(id, ConfState.ofVoters(1, 2, 3), this::settings));
        }
    }

    private void settings(RaftConfigBuilder builder) {
        builder.asyncStorageWrites(true)
                .reduceMessages(true)
                .stepDownOnRemoval(true)
                .randomInt(random::nextInt)
                .maxInflightMessages(4)
                .maxSizePerMessage(200)
                .maxCommittedSizePerReady(300);
    }

    /**
     * Runs random steps.
     *
     * @throws AssertionError if a safety property is violated
     */
    public void run(int steps) {
        for (int i = 0; i < steps; i++) {
            Peer peer = somePeer();
            int dice = random.nextInt(1000);
            if (dice < 150) {
                peer.node.tick();
            } else if (dice < 650) {
                deliverSome();
                deliverSome();
            } else if (dice < 850) {
                work(peer);
            } else if (dice < 950) {
                peer.node.propose(("c" + commands++).getBytes(StandardCharsets.UTF_8));
            } else if (dice < 990) {
                promises.onRead(++readIds);
                peer.node.readIndex(readIds);
            } else {
                disturb(peer);
            }
            collect(peer);
        }
    }

    /**
     * Stops all faults, and then runs ticks until all members have applied the same entries.
     *
     * @throws AssertionError if the members never converge
     */
    public void calmDown() {
        for (boolean[] row : broken) {
            Arrays.fill(row, false);
        }
        for (int round = 0; round < 400; round++) {
            for (Peer peer : peers.values()) {
                peer.node.tick();
                settle();
            }
            if (round > 50 && agreed()) {
                return;
            }
        }
        throw new AssertionError(
                "no agreement: " + peers.values().stream().map(Chaos::describe).toList());
    }

    /** Returns the number of entries applied by any member. */
    public long applied() {
        return promises.applied();
    }

    private void settle() {
        for (int i = 0; i < 50; i++) {
            for (Peer peer : peers.values()) {
                while (!peer.appends.isEmpty() || !peer.applies.isEmpty()) {
                    work(peer);
                }
                collect(peer);
            }
            List<PeerMessage> all = List.copyOf(wire);
            wire.clear();
            all.forEach(this::deliver);
        }
    }

    /** Returns true if there is one leader and all members of its configuration have reached its applied index. */
    private boolean agreed() {
        List<Peer> leaders = peers.values().stream()
                .filter(peer -> peer.node.role() == Role.LEADER)
                .toList();
        if (leaders.size() != 1) {
            return false;
        }
        Peer leader = leaders.getFirst();
        ConfState config = leader.node.config();
        return !config.autoLeave()
                && leader.node.applied() == leader.node.lastIndex()
                && peers.values().stream()
                        .filter(peer -> config.contains(peer.node.id()))
                        .allMatch(peer -> peer.node.applied() == leader.node.applied());
    }

    private void deliverSome() {
        if (wire.isEmpty()) {
            return;
        }
        // Usually pick one of the oldest messages, so that the group makes progress.
        int at = random.nextInt(random.nextBoolean() ? Math.min(wire.size(), 4) : wire.size());
        PeerMessage message = random.nextInt(12) == 0 ? wire.get(at) : wire.remove(at);
        boolean lost = random.nextInt(15) == 0 || broken[(int) message.from()][(int) message.to()];
        if (!lost) {
            deliver(message);
        }
        Peer sender = peer(message.from());
        if (lost && message instanceof InstallSnapshot) {
            sender.node.reportSnapshot(message.to(), false);
        } else if (lost && random.nextBoolean()) {
            sender.node.reportUnreachable(message.to());
        }
        collect(sender);
    }

    private void deliver(PeerMessage message) {
        Peer to = peer(message.to());
        to.node.step(message);
        collect(to);
        if (message instanceof InstallSnapshot) {
            peer(message.from()).node.reportSnapshot(message.to(), true);
        }
    }

    private void work(Peer peer) {
        if (!peer.appends.isEmpty() && (peer.applies.isEmpty() || random.nextBoolean())) {
            StorageAppend work = peer.writeOne();
            peer.respond(work);
        } else if (!peer.applies.isEmpty()) {
            StorageApply work = peer.applies.remove();
            promises.applied(work.entries());
            peer.applyOrVeto(work.entries());
            peer.node.step(work.response());
            save(peer);
        }
        collect(peer);
    }

    private void collect(Peer peer) {
        peer.takeReady();
        promises.role(peer.node);
        peer.reads.forEach(promises::readServed);
        peer.reads.clear();
        wire.addAll(peer.takeSent());
    }

    private void disturb(Peer peer) {
        switch (random.nextInt(changes ? 7 : 5)) {
            case 0 -> crash(peer);
            case 1 -> broken[1 + random.nextInt(MEMBERS)][1 + random.nextInt(MEMBERS)] = true;
            case 2 -> Arrays.fill(broken[1 + random.nextInt(MEMBERS)], false);
            case 3 -> peer.node.transferLeader(somePeer().node.id());
            case 4 -> compact(peer);
            default -> peer.node.proposeConfChange(someChange());
        }
    }

    private ConfChange someChange() {
        List<SingleChange> singles = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            ChangeType type = ChangeType.values()[random.nextInt(4)];
            singles.add(new SingleChange(type, 1 + random.nextInt(MEMBERS)));
        }
        Transition transition = random.nextBoolean() || singles.isEmpty() ? Transition.AUTO : Transition.JOINT_IMPLICIT;
        return new ConfChange(transition, singles, Entry.NO_DATA);
    }

    /**
     * Crashes a member, which keeps only its written state. The state machine restarts from its last save, which may be
     * ahead of the stored commit index.
     */
    private void crash(Peer peer) {
        long id = peer.node.id();
        long applied = peer.storage.snapshot().index();
        peers.put(id, Peer.restart(id, peer.storage, builder -> {
            settings(builder);
            builder.applied(applied);
        }));
    }

    private void save(Peer peer) {
        if (peer.node.applied() > peer.storage.snapshot().index()) {
            peer.storage.createSnapshot(peer.node.applied(), peer.node.config(), Entry.NO_DATA);
        }
    }

    private static void compact(Peer peer) {
        long saved = peer.storage.snapshot().index();
        if (saved >= peer.storage.firstIndex()) {
            peer.storage.compact(saved);
        }
    }

    private Peer somePeer() {
        return peer(1 + random.nextInt(MEMBERS));
    }

    private Peer peer(long id) {
        return Objects.requireNonNull(peers.get(id));
    }

    private static String describe(Peer peer) {
        return peer.node.status().softState() + " term " + peer.node.term() + " last " + peer.node.lastIndex()
                + " applied " + peer.node.applied() + " " + peer.node.config() + "\n";
    }
}
