package dev.quoin.tests.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.torture.machine.Network;
import dev.quoin.tests.torture.machine.Sandbox;
import dev.quoin.tests.torture.machine.SkippedFsync;
import dev.quoin.tests.torture.machine.Volume;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs short forms of {@code quoin torture}. */
class TortureIT {
    @TempDir
    Path directory;

    @Test
    @Tag("gate")
    void threeBackendsSurviveRandomFaults() {
        CommandResult result = torture("--backend rocksdb,lmdb,mapdb --auth --replicas 1 --duration 15s"
                + " --pause 0s --rate 100 --large-megabytes 4 --leases 200"
                + " --without-faults wipe,copy,rollback,rollback-all,rollback-majority");

        assertThat(result.expectSuccess().text())
                .contains("succeeded KV_PUT", "rounds with", "no violation")
                .contains("as a read replica", "fresh tokens accepted", "succeeded ELECTION_CAMPAIGN");
        assertThat(directory.resolve("report.txt")).content().endsWith("no violation\n");
        assertThat(directory).isDirectoryNotContaining("glob:**.{img,data}");
    }

    @Test
    void etcdMembersAgreeWithQuoin() {
        assumeTrue(Peer.findOfServedVersion().isPresent(), Peer.tooOld());

        CommandResult result = torture("--auth --etcd-members 2 --faults kill --duration 0s --pause 0s --rate 100"
                + " --traffic keys,transactions --seed 2");

        assertThat(result.expectSuccess().text()).contains("fault kill", "succeeded MEMBER_LIST", "no violation");
        assertThat(directory.resolve("m1.log")).content().contains("starting an etcd server");
    }

    @Test
    @Tag("gate")
    void healthyMemberKeepsRunningWhileEtcdCompactsEmptyStore() {
        assumeTrue(Peer.findNewest().isPresent(), Peer.missing());

        CommandResult result =
                torture("--etcd-members 2 --delete-all --no-faults --duration 0s --pause 0s --rate 20 --traffic keys");

        assertThat(result.expectSuccess().text()).contains("deletions of all keys", "no violation");
    }

    @Test
    @Tag("gate")
    void powerLossExposesLogWithoutFsync() {
        assumeTrue(Sandbox.isSupported() && Volume.isSupported() && Network.isSupported(), "requires root");
        assumeTrue(SkippedFsync.isSupported(), "requires a C compiler");

        CommandResult result = torture("--members 1 --faults power-loss --traffic keys --skip-fsync */wal/*");

        assertThat(result.exitCode()).as(result.toString()).isEqualTo(1);
        assertThat(directory.resolve("report.txt")).content().contains("fault power-loss", "VIOLATION: ");
        assertThat(directory.resolve("events.log")).content().contains("power is off on [m1]");
        assertThat(directory.resolve("history.log")).content().contains("KV_PUT");
        assertThat(directory.resolve("m1.log")).content().contains("ready to serve client requests");
        assertThat(directory.resolve("m1.img")).exists();
    }

    @Test
    @Tag("gate")
    void backupHealsAndRestoresInDrills() {
        CommandResult result = torture("--drills lost-segment,restore --members 1 --tls --encrypted --duration 0s"
                + " --traffic keys --rate 100 --flag backup-interval=100ms");

        assertThat(result.expectSuccess().text())
                .contains("a segment is lost", "restoring all members", "restored points", "no violation")
                .contains("default restores that succeeded");
        assertThat(directory).isDirectoryNotContaining(path -> Files.isDirectory(path));
    }

    @Test
    @Tag("gate")
    void clientsOutliveChainedRecoveries() {
        CommandResult result = torture("--drills recovery-chain --members 1 --tls --duration 0s --traffic keys"
                + " --rate 100 --flag backup-interval=100ms --flag bcrypt-cost=4 --seed 1");

        assertThat(result.expectSuccess().text())
                .contains("chained restores", "chained forced starts", "no violation")
                .contains("watches canceled after a recovery", "tokens refused after a recovery");
    }

    @Test
    void membersServeIfOnlyOneOfEachPairCanDial() {
        assumeTrue(Sandbox.isSupported() && Network.isSupported(), "requires root");

        CommandResult result = torture("--one-way-dialing --faults kill --duration 0s --pause 0s --rate 50"
                + " --traffic keys,leases --seed 1");

        assertThat(result.expectSuccess().text()).contains("fault kill", "no violation");
        assertThat(directory.resolve("m1.log")).content().contains("cannot be dialed");
    }

    @Test
    void copyOfMemberExits() {
        assumeTrue(Sandbox.isSupported() && Network.isSupported(), "requires root");

        CommandResult result = torture("--faults copy --duration 0s --pause 0s --rate 50 --traffic keys,locks");

        assertThat(result.expectSuccess().text())
                .contains("copies during a partition", "exits of refused copies", "no violation");
    }

    @ParameterizedTest
    @CsvSource({
        "rollback, fault rollback",
        "rollback-all, fault rollback-all",
        "rollback-majority, diverged members that",
        "wipe, wiped members that exited"
    })
    void survivesLostAndOldData(String fault, String counter) {
        CommandResult result = torture("--faults " + fault + " --duration 0s --pause 0s --rate 20 --traffic keys");

        assertThat(result.expectSuccess().text()).contains(counter, "no violation");
    }

    @ParameterizedTest
    @ValueSource(strings = {"grown", "migrated", "restored", "forced"})
    void clusterOfOriginRefusesWipedFirstMember(String origin) {
        assumeTrue(!origin.equals("migrated") || Peer.findNewest().isPresent(), Peer.missing());

        CommandResult result = torture("--origin " + origin + " --tls --auth --faults wipe --duration 0s --pause 0s"
                + " --rate 20 --traffic keys,leases,users");

        assertThat(result.expectSuccess().text())
                .contains("the cluster is " + origin, "wipe of m1", "wiped members that exited")
                .contains("the replicated state is equal after the faults", "no violation");
    }

    @Test
    void rejectsFaultThatIsImpossible() {
        CommandResult result = torture("--members 1 --faults kill,flipped-bytes");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.errors()).isEqualTo("quoin torture: the fault flipped-bytes needs 3 or 5 members\n");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void runsLogThatFlagsSelect() {
        // The command's words are separated by tabs, because spaces separate the arguments.
        CommandResult result = torture("--members 1 --flag consensus=shared-log --flag log=folder"
                + " --flag folder-path={directory} --log-server echo\t{directory};sleep\t1200"
                + " --faults log-crash --traffic keys --rate 20 --duration 0s --pause 0s");

        assertThat(result.expectSuccess().text()).contains("fault log-crash", "no violation");
        assertThat(directory.resolve("log-server.log")).content().contains("/log.data");
    }

    @Test
    void failoverKeepsWritesAlthoughFormerPrimaryReturns() {
        assumeTrue(Sandbox.isSupported() && Volume.isSupported() && Network.isSupported(), "requires root");
        assumeTrue(PostgresPrograms.find().isPresent(), PostgresPrograms.missing());

        CommandResult result = torture("--log postgres --postgres standbys --faults former-primary --duration 0s"
                + " --pause 1s --traffic keys --rate 50 --seed 1");

        assertThat(result.expectSuccess().text())
                .contains("db1 is back as a primary", "longest pause after a promotion", "no violation");
    }

    @Test
    void refusedFlagIsNoViolation() {
        CommandResult result = torture("--members 1 --no-faults --log missing");

        assertThat(result.exitCode()).as(result.toString()).isEqualTo(2);
        assertThat(result.text()).contains("ABORTED: the members do not start with these flags");
    }

    private CommandResult torture(String arguments) {
        return TortureCommand.run(directory, arguments);
    }
}
