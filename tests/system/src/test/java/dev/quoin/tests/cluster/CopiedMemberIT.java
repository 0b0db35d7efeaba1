package dev.quoin.tests.cluster;

import static dev.quoin.tests.cluster.StaleData.assertExitsAsStale;
import static dev.quoin.tests.cluster.StaleData.read;
import static dev.quoin.tests.cluster.StaleData.voterIds;
import static dev.quoin.tests.cluster.StaleData.write;
import static dev.quoin.tests.cluster.StaleData.writeAndAwaitReports;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.tests.harness.Programs;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a copy of a member's data directory at another address can neither vote nor evict the original. */
class CopiedMemberIT {
    private static final String LOCK = "lock";
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);

    /** The time in which a quorum would elect a leader, or a process would ask for a repair. */
    private static final Duration ELECTION_TIME = Duration.ofSeconds(6);

    @TempDir
    Path directory;

    @BeforeAll
    static void requireRaft() {
        StaleData.assumeRaft();
    }

    @Test
    @Tag("gate")
    void lockHasOneWinnerIfCopyJoinsIsolatedMember() {
        assumeTrue(Programs.onPath("ss").isPresent(), "requires ss");
        try (Members members = Members.start(directory, 3)) {
            Member isolated = members.get(0);
            Member original = members.get(2);
            List<Member> majority = members.others(isolated);
            Member copy = copyOf(members, original);
            writeAndAwaitReports(members, "new");

            isolated.gate().refuse(port -> true);
            majority.forEach(member -> member.gate().admitOnly(majority));
            Eventually.until(
                    "the majority grants the lock", () -> tryLock(original).equals(original.name()));
            copy.launch();
            isolated.gate().admitOnly(List.of(copy));
            StaleData.awaitRestriction(copy);
            StaleData.during(
                    ELECTION_TIME,
                    () -> assertThat(tryLock(isolated))
                            .as("the owner in the minority")
                            .isEmpty());
            Eventually.until(
                    "the peer logs the address of the copy",
                    () -> hasLogged(isolated, StaleData.PEER_WARNING, StaleData.ERROR, "remote-address", "127.0.0.1"));

            members.all().forEach(member -> member.gate().refuse(port -> false));
            StaleData.assertExitsWithoutServing(copy, StaleData.ERROR);
            members.requireEqualHashes(write(isolated, "healed"));
            assertThat(read(original)).isEqualTo("healed");
            try (MemberClient client = isolated.client()) {
                assertThat(client.get(LOCK, true)).isEqualTo(original.name());
            }
        }
    }

    @Test
    void originalRestartsBesideCopy() {
        try (Members members = Members.start(directory, 3)) {
            Member original = members.leader();
            assertRestartsBesideCopy(members, original, copyOf(members, original));
        }
    }

    @Test
    @Tag("gate")
    void originalRestartsBesideCopyWithAutoRepair() {
        try (Members members = StaleData.startWithAutoRepair(directory)) {
            Member original = members.leader();
            Member copy = copyOf(members, original);
            StaleData.enableAutoRepair(copy.spec());
            assertRestartsBesideCopy(members, original, copy);
        }
    }

    private static void assertRestartsBesideCopy(Members members, Member original, Member copy) {
        writeAndAwaitReports(members, "new");
        List<Long> ids = voterIds(original);

        original.stop();
        copy.launch();
        StaleData.awaitRestriction(copy);
        StaleData.during(
                ELECTION_TIME,
                () -> assertThat(copy.timesLogged(StaleData.READY)).isZero());
        original.start();
        assertExitsAsStale(copy);

        assertThat(read(original)).isEqualTo("new");
        assertThat(voterIds(original)).isEqualTo(ids).contains(original.id());
        members.requireEqualHashes(write(original, "later"));
    }

    @Test
    void currentCopyExitsInIdleClusterAndAfterEachRestart() {
        try (Members members = Members.start(directory, 3)) {
            writeAndAwaitReports(members, "current");
            Member original = members.others(members.leader()).getFirst();
            Member copy = copyOf(members, original);

            copy.launch();
            assertExitsAsStale(copy);
            assertThat(read(original)).isEqualTo("current");

            original.kill();
            copy.launch();
            StaleData.awaitRestriction(copy);

            original.start();
            StaleData.assertExitsWithoutServing(copy, StaleData.ERROR);
            members.requireEqualHashes(write(original, "later"));
        }
    }

    @Test
    void refusedCopyCanBeForcedIntoSeparateCluster() {
        try (Members members = Members.start(directory, 3)) {
            Member original = members.get(2);
            writeAndAwaitReports(members, "old");
            Member copy = copyOf(members, original);
            writeAndAwaitReports(members, "new");
            List<Long> ids = voterIds(original);
            copy.launch();
            assertExitsAsStale(copy);

            copy.spec().flag("--force-new-cluster", "true");
            copy.start();
            assertThat(read(copy)).isEqualTo("old");
            assertThat(voterIds(copy)).hasSize(1);
            write(copy, "forked");

            for (Member member : members.all()) {
                assertThat(read(member)).isEqualTo("new");
            }
            assertThat(voterIds(original)).isEqualTo(ids);
            members.requireEqualHashes(write(original, "later"));
            assertThat(read(copy)).isEqualTo("forked");
        }
    }

    @Test
    void movedMemberServesWithoutMemberUpdate() {
        try (Members members = Members.start(directory, 3)) {
            Member original = members.get(2);
            long id = original.id();
            writeAndAwaitReports(members, "old");
            original.stop();
            Member moved = copyOf(members, original);
            write(members.get(0), "new");

            moved.start();
            assertThat(moved.id()).isEqualTo(id);
            assertThat(read(moved)).isEqualTo("new");

            // The quorum now needs the moved member.
            members.get(1).stop();
            write(moved, "later");
            assertThat(read(members.get(0))).isEqualTo("later");
        }
    }

    /** Returns a stopped member with the data and the flags of the original, but with other listen ports. */
    private static Member copyOf(Members members, Member original) {
        Member copy = members.make();
        // The copy is no member of its own, but must be closed with the cluster.
        members.left(copy);
        StaleData.copyData(original, copy.spec().dataDir());
        copy.spec()
                .flag("--name", original.name())
                .flag("--initial-advertise-peer-urls", original.gate().url())
                .flag("--initial-cluster", members.initialCluster());
        return copy;
    }

    /** Takes the lock in the member's name if it is free. Returns the owner, or an empty string after an error. */
    private static String tryLock(Member member) {
        ByteString key = ByteString.copyFromUtf8(LOCK);
        Compare isFree = Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.EQUAL)
                .setCreateRevision(0)
                .build();
        PutRequest take = PutRequest.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFromUtf8(member.name()))
                .build();
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(isFree)
                .addSuccess(RequestOp.newBuilder().setRequestPut(take))
                .build();
        try (MemberClient client = member.client(LOCK_TIMEOUT)) {
            TxnResponse response = client.api().call(EtcdMethods.KV_TXN, request, TxnResponse.class);
            return response.getSucceeded() ? member.name() : client.get(LOCK, false);
        } catch (StatusRuntimeException e) {
            return "";
        }
    }

    /** Returns true if one log line of the current process contains all the texts. */
    private static boolean hasLogged(Member member, String... texts) {
        List<String> log = member.node().log().soFar();
        return log.stream().anyMatch(line -> Stream.of(texts).allMatch(line::contains));
    }
}
