package dev.quoin.testkit.cluster;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberPromoteRequest;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import java.util.List;

/**
 * A client that adds, promotes and removes members, and transfers leadership. The {@link Roster} learns the outcome of
 * each change from the log.
 */
final class MembershipClient extends Client {
    private static final int MAX_VOTERS = 5;
    private static final int MIN_VOTERS = 3;

    private final Roster roster;
    private int added;

    MembershipClient(World world, Roster roster) {
        super(world, "admin");
        this.roster = roster;
    }

    @Override
    long maxPauseMillis() {
        return world.scenario == Scenario.MIXED ? 1500 : 400;
    }

    @Override
    void next() {
        forgetMember();
        ClusterMember member = member();
        if (member == null) {
            scheduleNext();
            return;
        }
        List<Long> learners = roster.learners();
        int voters = roster.voters().size();
        int dice = random.nextInt(10);
        if (world.scenario == Scenario.SOLE_VOTER) {
            alternate(learners);
        } else if (dice < 3) {
            moveLeader();
        } else if (!learners.isEmpty() && dice < 7) {
            promote(member, learners.getFirst());
        } else if (voters < MAX_VOTERS && learners.isEmpty() && dice < 9) {
            add(member, random.nextInt(3) > 0);
        } else if (voters > MIN_VOTERS || !learners.isEmpty()) {
            remove(member, learners, voters);
        } else {
            scheduleNext();
        }
    }

    /**
     * Takes the next step in a cycle: add a learner, promote it, then remove the voter that is not the leader. The
     * leader is never removed, because the remaining follower might not learn of the removal.
     */
    private void alternate(List<Long> learners) {
        ClusterMember leader = world.leader();
        if (leader == null) {
            scheduleNext();
            return;
        }
        List<Long> others =
                roster.voters().stream().filter(id -> id != leader.id()).toList();
        if (!learners.isEmpty()) {
            promote(leader, learners.getFirst());
        } else if (others.isEmpty()) {
            add(leader, true);
        } else {
            remove(leader, others.getFirst());
        }
    }

    private void moveLeader() {
        ClusterMember leader = world.leader();
        List<Long> voters = roster.voters();
        if (leader == null || voters.isEmpty()) {
            scheduleNext();
            return;
        }
        long target = voters.get(random.nextInt(voters.size()));
        send(
                leader,
                EtcdMethods.MAINTENANCE_MOVE_LEADER,
                MoveLeaderRequest.newBuilder().setTargetID(target).build(),
                reply -> {});
    }

    private void add(ClusterMember member, boolean learner) {
        KnownPeer fresh = KnownPeer.named("n" + ++added);
        send(
                member,
                EtcdMethods.MEMBER_ADD,
                MemberAddRequest.newBuilder()
                        .addPeerURLs(fresh.url().toString())
                        .setIsLearner(learner)
                        .build(),
                reply -> {});
    }

    private void promote(ClusterMember member, long id) {
        send(
                member,
                EtcdMethods.MEMBER_PROMOTE,
                MemberPromoteRequest.newBuilder().setID(id).build(),
                reply -> {});
    }

    private void remove(ClusterMember member, List<Long> learners, int voters) {
        long id = !learners.isEmpty() && (voters <= MIN_VOTERS || random.nextBoolean())
                ? learners.getFirst()
                : roster.voters().get(random.nextInt(voters));
        // Removing a healthy voter while another has lost its disk could cost the cluster its quorum.
        List<Long> lost = roster.lostVoters();
        remove(member, lost.isEmpty() || learners.contains(id) ? id : lost.getFirst());
    }

    private void remove(ClusterMember member, long id) {
        send(
                member,
                EtcdMethods.MEMBER_REMOVE,
                MemberRemoveRequest.newBuilder().setID(id).build(),
                reply -> {});
    }
}
