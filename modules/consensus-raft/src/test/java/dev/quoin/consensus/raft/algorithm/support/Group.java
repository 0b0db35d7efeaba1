package dev.quoin.consensus.raft.algorithm.support;

import dev.quoin.consensus.raft.algorithm.RaftConfigBuilder;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A fully connected group, in which a test can isolate members or drop messages. */
public final class Group {
    private final Map<Long, Peer> peers = new TreeMap<>();
    private final Set<Long> cutOff = new HashSet<>();
    private final ConfState beginning;
    private final Consumer<RaftConfigBuilder> settings;

    /** Selects the messages to drop. */
    public Predicate<PeerMessage> lost = message -> false;

    /** Called for every message that arrives. */
    public Consumer<PeerMessage> seen = message -> {};

    private Group(ConfState beginning, Consumer<RaftConfigBuilder> settings) {
        this.beginning = beginning;
        this.settings = settings;
    }

    /** Creates a group of voters 1 to {@code voters}, without a leader. */
    public static Group of(int voters, Consumer<RaftConfigBuilder> settings) {
        long[] ids = new long[voters];
        for (int i = 0; i < voters; i++) {
            ids[i] = i + 1L;
        }
        return of(ConfState.ofVoters(ids), settings);
    }

    /** Creates all members of a configuration, without a leader. */
    public static Group of(ConfState members, Consumer<RaftConfigBuilder> settings) {
        Group group = new Group(members, settings);
        for (long id : members.allVoters().union(members.learners()).toArray()) {
            group.peers.put(id, Peer.create(id, members, settings));
        }
        return group;
    }

    /** Creates a group with asynchronous storage writes and step-down on removal, as in production. */
    public static Group of(int voters) {
        return of(voters, builder -> builder.asyncStorageWrites(true).stepDownOnRemoval(true));
    }

    /**
     * Adds a member that starts from the group's initial log and configuration. That configuration does not include the
     * new member.
     */
    public Peer join(long id) {
        Peer peer = Peer.create(id, beginning, settings);
        peers.put(id, peer);
        return peer;
    }

    /** Replaces the member that has the same ID. */
    public void replace(Peer peer) {
        peers.put(peer.node.id(), peer);
    }

    public Peer peer(long id) {
        Peer found = peers.get(id);
        if (found == null) {
            throw new IllegalArgumentException("no member " + id);
        }
        return found;
    }

    /** Elects a member. */
    public Group elect(long id) {
        peer(id).node.campaign();
        settle();
        if (peer(id).node.role() != Role.LEADER) {
            throw new AssertionError(
                    id + " was not elected but is " + peer(id).node.role());
        }
        return this;
    }

    /** Delivers messages and processes work until the group is idle. */
    public void settle() {
        boolean busy = true;
        while (busy) {
            busy = false;
            for (Peer peer : List.copyOf(peers.values())) {
                peer.work();
                for (PeerMessage message : peer.takeSent()) {
                    busy = true;
                    deliver(message);
                }
            }
        }
    }

    private void deliver(PeerMessage message) {
        Peer to = peers.get(message.to());
        if (to == null || isCut(message) || lost.test(message)) {
            return;
        }
        seen.accept(message);
        to.node.step(message);
    }

    private boolean isCut(PeerMessage message) {
        return cutOff.contains(message.to()) || cutOff.contains(message.from());
    }

    /** Proposes a command at a member. */
    public void propose(long id, String command) {
        peer(id).propose(command);
        settle();
    }

    /** Ticks the given members, and settles the group after each tick. */
    public void tick(int ticks, long... ids) {
        for (int i = 0; i < ticks; i++) {
            for (long id : ids) {
                peer(id).node.tick();
            }
            settle();
        }
    }

    /** Isolates the given members. */
    public void cut(long... ids) {
        for (long id : ids) {
            cutOff.add(id);
        }
    }

    /** Restores full connectivity. */
    public void heal() {
        cutOff.clear();
        lost = message -> false;
    }
}
