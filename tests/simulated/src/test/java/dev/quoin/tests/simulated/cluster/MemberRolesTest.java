package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.maintenance.StoreOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests leader priority and read replicas in virtual time. */
class MemberRolesTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final RangeRequest GET =
            RangeRequest.newBuilder().setKey(KEY).build();
    private static final WatchRequest WATCH = WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
            .build();

    @Test
    void healthyVoterWithHighestPriorityLeads() {
        SimulatedCluster cluster = new SimulatedCluster(3, options(ClusterOptions.MAX_PRIORITY, false));
        Machine low = cluster.machines.get(0);
        Machine middle = cluster.machines.get(1);
        Machine high = cluster.machines.get(2);
        low.options = options(0, false);
        middle.options = options(50, false);
        cluster.start().runUntil("the highest priority leads", high::leads);

        long killedTerm = high.status().term();
        high.kill();
        // The previous leader may not have heard of the killed leader's term yet.
        cluster.runUntil(
                "the middle priority leads",
                () -> middle.leads() && middle.status().term() > killedTerm);
        long term = middle.status().term();
        cluster.run(Duration.ofSeconds(20));
        assertThat(middle.status().term()).isEqualTo(term);

        high.restart();
        cluster.runUntil("the highest priority leads again", high::leads);
    }

    @Test
    void transfersByPriorityAlthoughReportsAreSlow() {
        Duration reportLifetime = Duration.ofMillis(200);
        SimulatedCluster cluster =
                new SimulatedCluster(3, new ClusterOptions(1, true, reportLifetime, 0, 0, false)).start();
        Machine leader = cluster.leader();
        Machine high = cluster.followers().getFirst();
        cluster.network.setLatency(reportLifetime);
        high.options = options(ClusterOptions.MAX_PRIORITY, false);
        high.restart();

        cluster.runUntil("the highest priority leads", high::leads);
        assertThat(leader.metric("quoin_priority_leader_transfers_total")).isPositive();
    }

    @Test
    void readReplicaServesClientsAndNoticesIsolation() throws Exception {
        SimulatedCluster cluster = new SimulatedCluster(1, options(ClusterOptions.MAX_PRIORITY, false)).start();
        Machine leader = cluster.leader();
        Machine replica = addLearner(cluster, true);
        RecordedCall watch = replica.streamRequiringLeader(EtcdMethods.WATCH, WATCH);
        assertThat(replica.put("key", "forwarded").isOk()).isTrue();
        assertThat(leader.put("key", "direct").isOk()).isTrue();
        RangeResponse read =
                RangeResponse.parseFrom(replica.call(EtcdMethods.KV_RANGE, GET).response());
        assertThat(read.getKvs(0).getValue().toStringUtf8()).isEqualTo("direct");

        cluster.run(Duration.ofSeconds(10));
        assertThat(replica.status().learner()).isTrue();
        assertThat(watch.isEnded()).isFalse();
        assertThat(watch.messages().getLast().toStringUtf8()).contains("direct");

        cluster.network.isolate(replica.id(), List.of(leader.id()));
        cluster.runUntil("the watch ends", watch::isEnded);
        assertThat(watch.text()).isEqualTo("etcdserver: no leader");
        assertThat(replica.call(EtcdMethods.KV_RANGE, GET).isOk()).isFalse();
        assertThat(replica.metric("etcd_server_has_leader")).isZero();
        StatusResponse status = StatusResponse.parseFrom(
                replica.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance())
                        .response());
        assertThat(status.getLeader()).isZero();
        assertThat(status.getErrorsList())
                .containsExactly("etcdserver: no leader", "etcdserver: this member is isolated from the cluster");
        assertThat(replica.metric("quoin_cluster_voters")).isEqualTo(1);
    }

    @Test
    void removingReplicaThatRanOutOfSpaceAllowsWritesAgain() {
        SimulatedCluster cluster = new SimulatedCluster(1, options(ClusterOptions.MAX_PRIORITY, false)).start();
        Machine leader = cluster.leader();
        Machine replica = addLearner(cluster, true);
        StoreOptions usual = StoreOptions.DEFAULT;
        replica.store = new StoreOptions(
                50_000, usual.syncEntries(), usual.syncBytes(), usual.syncInterval(), usual.syncPause());
        replica.restart();
        cluster.runUntil("the replica is ready", () -> replica.ready);
        assertThat(leader.put("large", "x".repeat(100_000)).isOk()).isTrue();
        cluster.run(Duration.ofSeconds(5));
        assertThat(leader.put("key", "").text()).isEqualTo("etcdserver: mvcc: database space exceeded");

        MemberRemoveRequest remove =
                MemberRemoveRequest.newBuilder().setID(replica.id()).build();
        replica.kill();
        assertThat(leader.call(EtcdMethods.MEMBER_REMOVE, remove).isOk()).isTrue();
        cluster.run(Duration.ofSeconds(5));

        assertThat(leader.put("key", "").isOk()).isTrue();
    }

    @Test
    void replicasDoNotOutvoteHealthyVoters() {
        SimulatedCluster cluster = new SimulatedCluster(3, options(ClusterOptions.MAX_PRIORITY, false)).start();
        Machine leader = cluster.leader();
        assertThat(leader.put("key", "value").isOk()).isTrue();
        cluster.run(Duration.ofSeconds(10));
        List<Machine> wrong = List.of(leader, addLearner(cluster, true), addLearner(cluster, true));
        wrong.forEach(machine -> machine.alter("key", "value", 'V'));
        assertThat(leader.put("other", "").isOk()).isTrue();
        cluster.run(Duration.ofSeconds(30));

        assertThat(wrong).allSatisfy(machine -> assertThat(machine.divergence).contains("has diverged"));
        assertThat(cluster.machines)
                .filteredOn(machine -> !wrong.contains(machine))
                .hasSize(2)
                .allMatch(Machine::isRunning);
    }

    @Test
    void learnerWithoutFlagRefusesClients() {
        SimulatedCluster cluster = new SimulatedCluster(1, options(ClusterOptions.MAX_PRIORITY, false)).start();
        assertThat(addLearner(cluster, false).call(EtcdMethods.KV_RANGE, GET).text())
                .isEqualTo("etcdserver: rpc not supported for learner");
    }

    private static Machine addLearner(SimulatedCluster cluster, boolean readReplica) {
        int number = cluster.leader().status().membership().learners().size();
        Machine learner = cluster.new Machine("learner" + number, options(ClusterOptions.MAX_PRIORITY, readReplica));
        MemberAddRequest add = MemberAddRequest.newBuilder()
                .addPeerURLs(learner.url.toString())
                .setIsLearner(true)
                .build();
        assertThat(cluster.leader().call(EtcdMethods.MEMBER_ADD, add).isOk()).isTrue();
        learner.startEmpty();
        cluster.runUntil("the learner is ready", () -> learner.ready);
        return learner;
    }

    private static ClusterOptions options(int priority, boolean readReplica) {
        return new ClusterOptions(2, true, Duration.ofSeconds(1), 0, priority, readReplica);
    }
}
