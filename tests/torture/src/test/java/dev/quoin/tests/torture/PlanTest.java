package dev.quoin.tests.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.tests.torture.fault.Fault;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParseResult;

/** Tests the selection of faults. */
class PlanTest {
    @Test
    void leavesOutExcludedFaults() {
        Options options = new Options();
        options.commandLine().parseArgs("--without-faults", "kill,pause");

        assertThat(new Plan(options, false).faults()).contains(Fault.RESTART).doesNotContain(Fault.KILL, Fault.PAUSE);
    }

    @Test
    void rollsBackWithoutNetworkButDoesNotCopy() {
        Plan plan = plan("--members 3");

        assertThat(plan.faults()).contains(Fault.ROLLBACK);
        assertThat(plan.omitted().get(Fault.COPY)).contains("/dev/net/tun");
    }

    @Test
    void leavesOutCopiesAndRollbacksThatPeersCannotDetect() {
        assertOmitsStaleData("--members 1", "3 or 5 members");
        assertOmitsStaleData("--log folder", "--log raft");
        assertOmitsStaleData("--upgrade-from former", "a run without --etcd-members and --upgrade-from");
        assertOmitsStaleData("--etcd-validator", "a run without --etcd-validator");
    }

    @Test
    void wipesAndRollsBackAfterUpgradeOfAllMembers() {
        Plan plan = plan("--origin upgraded --upgrade-from former");

        assertThat(plan.faults())
                .contains(Fault.WIPE, Fault.ROLLBACK, Fault.ROLLBACK_ALL, Fault.ROLLBACK_MAJORITY)
                .doesNotContain(Fault.UPGRADE);
    }

    @Test
    void refusesOriginThatOtherOptionsContradict() {
        assertInvalid("--origin upgraded", "needs --upgrade-from");
        assertInvalid("--origin grown --upgrade-from former", "exclude each other");
        assertInvalid("--origin restored --log folder", "needs --log raft");
        assertInvalid("--origin migrated --etcd-members 1", "--origin excludes");
    }

    @Test
    void refusesOneWayDialingWithAutomaticRepair() {
        assertInvalid("--one-way-dialing --flag auto-repair=true", "excludes auto-repair");
    }

    private static void assertInvalid(String arguments, String error) {
        Options options = new Options();
        ParseResult given = options.commandLine().parseArgs(arguments.split(" "));

        assertThatThrownBy(() -> options.validate(given)).hasMessageContaining(error);
    }

    private static void assertOmitsStaleData(String arguments, String need) {
        assertThat(plan(arguments).omitted()).containsEntry(Fault.COPY, need).containsEntry(Fault.ROLLBACK, need);
    }

    private static Plan plan(String arguments) {
        Options options = new Options();
        options.commandLine().parseArgs(arguments.split(" "));
        return new Plan(options, false);
    }
}
