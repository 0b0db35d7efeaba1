package dev.quoin.consensus.raft.algorithm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.consensus.raft.algorithm.message.Append;
import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Heartbeat;
import dev.quoin.consensus.raft.algorithm.message.HeartbeatResponse;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import dev.quoin.consensus.raft.algorithm.message.ReadIndex;
import dev.quoin.consensus.raft.algorithm.message.ReadIndexResponse;
import dev.quoin.consensus.raft.algorithm.message.VoteResponse;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import dev.quoin.consensus.raft.algorithm.support.Peer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that redundant messages, and only those, are omitted. */
class SparedMessagesTest {
    /** Returns a leader that has committed index 2 in its own term. */
    private static Peer leader(ConfState members) {
        Peer leader =
                Peer.create(1, members, builder -> builder.reduceMessages(true)).lead(2);
        leader.receive(AppendResponse.accepted(2, 1, 2, 2));
        return leader;
    }

    private static Peer leader() {
        return leader(ConfState.ofVoters(1, 2, 3));
    }

    private static Peer follower() {
        return Peer.oneOfThree(builder -> builder.reduceMessages(true));
    }

    @Test
    void onlyCommitOnlyAppendsAreQuiet() {
        Peer leader = leader();
        leader.node.flushCommit();
        leader.work();
        assertThat(leader.sent(Append.class))
                .filteredOn(append -> append.to() == 2 && append.commit() == 2)
                .isNotEmpty()
                .allMatch(Append::quiet);
        leader.node.propose("a".getBytes(UTF_8));
        assertThat(leader.sent(Append.class)).isNotEmpty().noneMatch(Append::quiet);
    }

    @Test
    void batchesUpdatesOfOneRound() {
        Peer leader = busyLeader();
        // In the same round, an acknowledgement advances the commit index and two proposals arrive.
        leader.node.step(AppendResponse.accepted(3, 1, 2, 3));
        leader.node.propose("b".getBytes(UTF_8));
        leader.node.propose("c".getBytes(UTF_8));
        leader.work();
        assertThat(leader.sent(Append.class)).hasSize(2).allSatisfy(append -> {
            assertThat(append.entries()).hasSize(2);
            assertThat(append.commit()).isEqualTo(3);
        });
    }

    @Test
    void defersUnawaitedCommitUntilNextEntries() {
        Peer leader = busyLeader();
        leader.receive(AppendResponse.accepted(2, 1, 2, 3));
        leader.receive(AppendResponse.accepted(3, 1, 2, 3));
        assertThat(leader.takeSent()).isEmpty();
        assertThat(leader.node.hasDeferredCommit()).isTrue();
        leader.node.propose("b".getBytes(UTF_8));
        leader.work();
        assertThat(leader.sent(Append.class)).hasSize(2).allMatch(append -> append.commit() == 3);
        assertThat(leader.node.hasDeferredCommit()).isFalse();
    }

    @Test
    void sendsCommitImmediatelyToProposingFollower() {
        Peer leader = busyLeader();
        leader.receive(new Propose(3, 1, List.of(Entry.proposal("b".getBytes(UTF_8)))));
        leader.takeSent();
        leader.receive(AppendResponse.accepted(2, 1, 2, 3));
        assertThat(leader.takeSent()).isEmpty();
        leader.receive(AppendResponse.accepted(2, 1, 2, 4));
        assertThat(leader.takeSent()).containsExactly(new Append(1, 3, 2, 4, 2, 4, List.of(), true));
        assertThat(leader.node.hasDeferredCommit()).isTrue();
    }

    @Test
    void sendsCommitImmediatelyToReadingFollower() {
        Peer leader = busyLeader();
        leader.receive(AppendResponse.accepted(2, 1, 2, 3));
        leader.takeSent();
        leader.receive(new ReadIndex(3, 1, 7, 2));
        assertThat(leader.takeSent())
                .containsExactlyInAnyOrder(
                        new ReadIndexResponse(1, 3, 2, 3, 7), new Append(1, 3, 2, 3, 2, 3, List.of(), true));
    }

    /** Returns a leader whose last entry, index 3, is in flight to both followers. They have all earlier entries. */
    private static Peer busyLeader() {
        Peer leader = leader();
        leader.receive(AppendResponse.accepted(3, 1, 2, 2));
        leader.node.propose("a".getBytes(UTF_8));
        leader.work();
        leader.takeSent();
        return leader;
    }

    @Test
    void acknowledgedAppendsReplaceFourOfFiveHeartbeats() {
        Peer leader = leader();
        List<Integer> counts = new ArrayList<>();
        for (int tick = 0; tick < 7; tick++) {
            replicate(leader, 2, 3);
            counts.add(heartbeatsOfTick(leader).size());
        }
        assertThat(counts).containsExactly(2, 0, 0, 0, 0, 2, 0);
        assertThat(heartbeatsOfTick(leader)).containsExactly(2L, 3L);
    }

    @Test
    void followerWithUnacknowledgedEntriesGetsHeartbeat() {
        Peer leader = leader();
        heartbeatsOfTick(leader);
        replicate(leader, 2, 3);
        replicate(leader, 2);
        assertThat(heartbeatsOfTick(leader)).containsExactly(3L);
    }

    @Test
    void waitingReadGetsAllHeartbeats() {
        Peer leader = leader();
        heartbeatsOfTick(leader);
        replicate(leader, 2, 3);
        leader.node.readIndex(7);
        assertThat(heartbeatsOfTick(leader)).containsExactly(2L, 3L);
    }

    @Test
    void shortElectionTimeoutGetsAllHeartbeats() {
        Peer leader = Peer.oneOfThree(builder -> builder.reduceMessages(true).electionTick(9))
                .lead(2);
        heartbeatsOfTick(leader);
        replicate(leader, 2, 3);
        assertThat(heartbeatsOfTick(leader)).containsExactly(2L, 3L);
    }

    /** Commits a new entry with the acknowledgments of some followers, and sends the commit index. */
    private static void replicate(Peer leader, long... followers) {
        leader.node.propose("a".getBytes(UTF_8));
        leader.work();
        for (long follower : followers) {
            leader.receive(AppendResponse.accepted(follower, 1, 2, leader.node.lastIndex()));
        }
        leader.node.flushCommit();
    }

    /** Returns the receivers of the next tick's heartbeats. */
    private static List<Long> heartbeatsOfTick(Peer leader) {
        leader.work();
        leader.takeSent();
        leader.node.tick();
        leader.work();
        return leader.sent(Heartbeat.class).stream().map(Heartbeat::to).toList();
    }

    @Test
    void formerLeaderDropsDeferredUpdates() {
        Peer leader = leader();
        leader.takeSent();
        leader.node.propose("a".getBytes(UTF_8));
        leader.node.step(new Heartbeat(3, 1, 9, 0, 0));
        leader.work();
        assertThat(leader.sent(Append.class)).isEmpty();
    }

    @Test
    void appendResentAfterLossRequiresResponse() {
        Peer leader = leader();
        leader.node.propose("a".getBytes(UTF_8));
        leader.work();
        leader.takeSent();
        leader.receive(new HeartbeatResponse(2, 1, 2, 0));
        assertThat(leader.sent(Append.class)).hasSize(1).noneMatch(Append::quiet);
    }

    @Test
    void followerRespondsToQuietAppendOnlyToRejectIt() {
        Peer peer = follower();
        peer.receive(new Append(2, 1, 1, 1, 1, 1, List.of(), true));
        assertThat(peer.sent(AppendResponse.class)).isEmpty();
        peer.receive(new Append(2, 1, 1, 5, 1, 5, List.of(), true));
        assertThat(peer.sent(AppendResponse.class)).hasSize(1).allMatch(AppendResponse::reject);
    }

    @Test
    void followerReadRequestConfirmsLeaderOfThree() {
        Peer leader = leader();
        leader.takeSent();
        leader.receive(new ReadIndex(3, 1, 7, 2));
        assertThat(leader.takeSent()).containsExactly(new ReadIndexResponse(1, 3, 2, 2, 7));
    }

    @Test
    void followerReadRequestCarriesItsTerm() {
        Peer peer = follower();
        peer.receive(new Heartbeat(2, 1, 4, 1, 0));
        peer.takeSent();
        peer.node.readIndex(8);
        peer.receive(new ReadIndex(3, 1, 9, 3));
        assertThat(peer.sent(ReadIndex.class)).containsExactly(new ReadIndex(1, 2, 8, 4), new ReadIndex(3, 2, 9, 0));
    }

    @Test
    void readRequestFromOtherTermDoesNotConfirmLeader() {
        Peer leader = leader();
        leader.receive(new ReadIndex(3, 1, 7, 1));
        leader.receive(new ReadIndex(3, 1, 8, 0));
        assertThat(leader.sent(ReadIndexResponse.class)).isEmpty();
    }

    @Test
    void singleReadRequestDoesNotConfirmLeaderOfFive() {
        Peer leader = Peer.create(
                1,
                ConfState.ofVoters(1, 2, 3, 4, 5),
                builder -> builder.reduceMessages(true).preVote(false));
        leader.node.campaign();
        leader.work();
        for (long voter = 2; voter <= 3; voter++) {
            leader.receive(VoteResponse.granted(voter, 1, 2, false));
        }
        leader.receive(AppendResponse.accepted(2, 1, 2, 2));
        leader.receive(AppendResponse.accepted(3, 1, 2, 2));
        leader.receive(new ReadIndex(3, 1, 7, 2));
        assertThat(leader.sent(ReadIndexResponse.class)).isEmpty();
    }

    @Test
    void learnerReadRequestDoesNotConfirmLeader() {
        ConfState members = new ConfState(IdSet.of(1, 2, 3), IdSet.EMPTY, IdSet.of(4), IdSet.EMPTY, false);
        Peer leader = leader(members);
        leader.receive(new ReadIndex(4, 1, 7, 2));
        assertThat(leader.sent(ReadIndexResponse.class)).isEmpty();
    }
}
