package dev.quoin.tests.simulated.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Data;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which process stops if data directories are copied or rolled back. */
class StaleDataTest {
    private static final String STALE = "is a copy or was rolled back";
    private static final ClusterOptions REPAIR = new ClusterOptions(1, true, Duration.ofSeconds(1), 3, 100, false);

    /** Longer than reports, refusals and the wait for a dial take. */
    private static final Duration LONG = Duration.ofSeconds(10);

    private SimulatedCluster cluster;

    @Test
    void rolledBackMemberWaitsUntilItIsDialedAndNeedsNoRepair() {
        Machine member = start(3, REPAIR).followers().getFirst();
        long id = member.id();
        Data old = copyData(member);
        write(1);
        cluster.machines.forEach(peer -> cluster.network.cut(peer.id(), id));

        rollBack(member, old);
        cluster.run(LONG.multipliedBy(2));
        assertThat(member.ready).isFalse();
        cluster.network.mend();

        member.awaitReady();
        assertThat(member.id()).isEqualTo(id);
        assertThat(member.refusal).isNull();
    }

    @Test
    void copyDoesNotHaveStoppedOriginalRepaired() {
        Machine original = start(3, REPAIR).followers().getFirst();
        long id = original.id();
        Data old = copyData(original);
        write(1);
        original.kill();

        Machine copy = startCopy(original, old);
        cluster.run(LONG.multipliedBy(2));

        assertThat(copy.ready).isFalse();
        assertThat(cluster.leader().status().membership().voters()).contains(id);
        original.restart();
        cluster.awaitVoters(3);
        cluster.runUntil("the copy stops", () -> copy.refusal != null);
        assertThat(copy.refusal).contains(STALE);
        assertThat(original.id()).isEqualTo(id);
    }

    @Test
    void currentCopyFallsBehindConnectedOriginal() {
        Machine original = start(3, ClusterOptions.DEFAULT).followers().getFirst();

        Machine copy = startCopy(original, copyData(original));
        cluster.run(LONG);

        assertThat(copy.refusal).contains(STALE);
        assertThat(original.put("key", "").isOk()).isTrue();
    }

    @Test
    void originalReplacesCurrentCopyOnceItsPeersDialIt() {
        Machine original = start(3, ClusterOptions.DEFAULT).followers().getFirst();
        Data current = copyData(original);
        original.kill();
        Machine copy = startCopy(original, current);
        copy.awaitReady();
        cluster.machines.forEach(peer -> cluster.network.cut(peer.id(), original.id()));

        original.restart();
        cluster.run(LONG);
        cluster.network.mend();
        cluster.run(LONG);

        assertThat(original.refusal).isNull();
        assertThat(original.put("key", "").isOk()).isTrue();
        assertThat(copy.refusal).contains(STALE);
    }

    @Test
    void memberThatWasAloneIsStoppedByUnlistedVoter() {
        Machine first = start(1, ClusterOptions.DEFAULT).leader();
        Data alone = copyData(first);
        add(false);
        write(1);

        rollBack(first, alone);
        cluster.run(LONG);

        assertThat(first.refusal).contains(STALE);
        // Each start elects the member, and so extends its log.
        for (int start = 0; start < 20; start++) {
            first.refusal = null;
            first.restart();
            cluster.runUntil("the member stops or serves", () -> first.refusal != null || first.ready);
            assertThat(first.ready).as("ready after start %d", start).isFalse();
        }
    }

    @Test
    void voterOfForcedCopyDoesNotStopOriginal() {
        Machine original = start(1, ClusterOptions.DEFAULT).leader();
        Data old = copyData(original);
        Machine added = add(false);
        write(5);
        // The roles are swapped: the newer directory runs elsewhere, and its new voter still dials the first address.
        original.kill();
        Machine fork = startCopy(original, original.data.copy());
        fork.awaitReady();
        cluster.run(Duration.ofSeconds(2));

        rollBack(original, old);
        cluster.run(LONG);

        assertThat(original.refusal).isNull();
        assertThat(original.put("key", "").isOk()).isTrue();
        assertThat(added.put("key", "").isOk()).isTrue();
    }

    @Test
    void leftoverVoterOfForkDoesNotStopMemberThatListsOtherVoters() {
        start(3, ClusterOptions.DEFAULT).run(LONG);

        rollBackVoters(() -> add(false));
        cluster.run(LONG);

        assertVotersServe();
    }

    @Test
    void processAtTheRegisteredUrlDoesNotEvictANewerOne() {
        Machine former = start(3, REPAIR).followers().getFirst();
        long id = former.id();
        Data current = copyData(former);
        List<Long> ids = cluster.machines.stream().map(Machine::id).toList();
        cluster.network.isolate(id, ids);
        Machine moved = startCopy(former, current);
        moved.awaitReady();
        write(1);

        ids.forEach(peer -> cluster.network.restore(id, peer));
        cluster.run(LONG.multipliedBy(2));

        assertThat(former.refusal).contains(STALE);
        assertThat(moved.put("key", "").isOk()).isTrue();
        assertThat(cluster.leader().status().membership().voters()).contains(id);
    }

    @Test
    void copyOfReplacedMemberStopsAskingForRepairIfSuccessorRuns() {
        Machine original = start(3, REPAIR).followers().getFirst();
        Data old = copyData(original);
        original.startEmpty();
        cluster.awaitVoters(3);
        long id = original.id();
        cluster.run(LONG);

        Machine copy = startCopy(original, old);
        cluster.run(Duration.ofSeconds(5));
        original.kill();
        cluster.run(LONG.multipliedBy(2));

        assertThat(copy.admission).isNull();
        assertThat(cluster.leader().status().membership().voters()).contains(id);
    }

    @Test
    void newerLearnerDoesNotStopVotersAfterPlannedRollback() {
        start(3, ClusterOptions.DEFAULT);
        add(true);

        rollBackVoters(() -> {});
        cluster.run(LONG);

        assertVotersServe();
    }

    @Test
    void newerCopyOfConnectedMemberDoesNotStopVotersAfterPlannedRollback() {
        Machine original = start(3, ClusterOptions.DEFAULT).machines.getLast();
        Data newer = rollBackVoters(() -> {}).getLast();

        startCopy(original, newer);
        cluster.run(LONG);

        assertVotersServe();
    }

    private SimulatedCluster start(int size, ClusterOptions options) {
        cluster = new SimulatedCluster(size, options).start();
        write(1);
        return cluster;
    }

    /** Commits puts, and waits until the members have saved their peers' reports. */
    private void write(int puts) {
        for (int i = 0; i < puts; i++) {
            assertThat(cluster.leader().put("key", "value").isOk()).isTrue();
        }
        cluster.run(Duration.ofSeconds(3));
    }

    private static Data copyData(Machine machine) {
        machine.kill();
        Data copy = machine.data.copy();
        machine.restart();
        machine.awaitReady();
        return copy;
    }

    private static void rollBack(Machine machine, Data old) {
        machine.kill();
        machine.data = old;
        machine.restart();
    }

    /** Rolls all voters back to copies of the stopped cluster, and returns their newer directories. */
    private List<Data> rollBackVoters(Runnable meanwhile) {
        cluster.machines.forEach(Machine::kill);
        List<Data> copies =
                cluster.machines.stream().map(machine -> machine.data.copy()).toList();
        cluster.machines.forEach(Machine::restart);
        cluster.awaitVoters(copies.size());
        meanwhile.run();
        write(20);
        cluster.machines.forEach(Machine::kill);
        List<Data> newer =
                cluster.machines.stream().map(machine -> machine.data).toList();
        for (int i = 0; i < copies.size(); i++) {
            rollBack(cluster.machines.get(i), copies.get(i));
        }
        cluster.awaitVoters(copies.size());
        return newer;
    }

    private Machine startCopy(Machine original, Data data) {
        Machine copy = cluster.new Machine(original.name, original.options);
        copy.isCopy = true;
        copy.data = data;
        copy.restart();
        return copy;
    }

    private Machine add(boolean learner) {
        Machine added = cluster.new Machine("added", ClusterOptions.DEFAULT);
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addPeerURLs(added.url.toString())
                .setIsLearner(learner)
                .build();
        assertThat(cluster.leader().call(EtcdMethods.MEMBER_ADD, request).isOk())
                .isTrue();
        added.startEmpty();
        added.awaitReady();
        return added;
    }

    private void assertVotersServe() {
        for (Machine voter : cluster.machines) {
            assertThat(voter.refusal).isNull();
            assertThat(voter.put("key", "").isOk()).isTrue();
        }
    }
}
