package dev.quoin.tests.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.simulator.ClusterRun;
import dev.quoin.tests.simulator.SeedResult;
import dev.quoin.tests.simulator.SeedResult.Figures;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code quoin sim} with seeds that find no violation. */
@Tag("gate")
class SeedsTest {
    private static final long SEEDS = Long.getLong("quoin.sim.seeds", 200);
    private static final long FIRST_SEED = Long.getLong("quoin.sim.first-seed", 1);

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final StringWriter errors = new StringWriter();

    @Test
    @Tag("full")
    void seedsFindNothing() {
        int exit = run("--seeds", "" + SEEDS, "--first-seed", "" + FIRST_SEED);
        String output = bytes.toString(StandardCharsets.UTF_8);
        System.out.print("simulator: " + output);
        assertThat(output).endsWith("seeds " + SEEDS + ", violations 0\n");
        assertThat(exit).isZero();
    }

    @Test
    @Tag("full")
    void seedsFindNothingWithAutomaticRepair() {
        long seeds = Math.ceilDiv(SEEDS, 8);
        int exit = run("--auto-repair", "--seeds", "" + seeds, "--first-seed", "" + FIRST_SEED);
        assertThat(bytes.toString(StandardCharsets.UTF_8)).endsWith("seeds " + seeds + ", violations 0\n");
        assertThat(exit).isZero();
    }

    @Test
    @Tag("full")
    void automaticRepairReplacesWipedMembers() {
        SeedResult result = LongStream.rangeClosed(1, 100)
                .mapToObj(seed -> ClusterRun.run(seed, new QuoinMembers(Engine.RAFT, true), Integer.MAX_VALUE))
                .filter(run ->
                        run.violation() != null || run.trace().stream().anyMatch(line -> line.contains("rejoins as")))
                .findFirst()
                .orElseThrow();
        assertThat(result.violation()).isNull();
        assertThat(result.trace())
                .anyMatch(line -> line.contains("wipes the disk of"))
                .anyMatch(line -> line.contains("rejoins as"));
    }

    @Test
    @Tag("full")
    void seedsFindNothingOnASharedLog() {
        long seeds = Math.ceilDiv(SEEDS, 8);
        int exit = run("--consensus", "shared-log", "--seeds", "" + seeds, "--first-seed", "" + FIRST_SEED);
        assertThat(bytes.toString(StandardCharsets.UTF_8)).endsWith("seeds " + seeds + ", violations 0\n");
        assertThat(exit).isZero();
    }

    @Test
    void membersKeepOneHistoryOnCopiedAndDelayedLogs() {
        long seeds = Math.ceilDiv(SEEDS, 8);
        run("--consensus", "shared-log", "--log-mistakes", "--seeds", "" + seeds, "--first-seed", "" + FIRST_SEED);
        assertThat(bytes.toString(StandardCharsets.UTF_8)).endsWith("seeds " + seeds + ", violations 0\n");
    }

    @Test
    void membersNeverDivergeOnALogThatLosesRecords() {
        run("--consensus", "shared-log", "--log-loss", "--seeds", "" + SEEDS, "--first-seed", "" + FIRST_SEED);
        assertThat(bytes.toString(StandardCharsets.UTF_8)).endsWith("seeds " + SEEDS + ", violations 0\n");
    }

    /**
     * Runs seeds that once found bugs. With seed 1462, a candidate was elected, forgot its term in a power loss, and
     * was elected again for the same term. With seeds 1051 and 1231, a restarted member could not respond to its
     * leader, because the leader had joined the cluster while the member was down. With the next seed, a follower
     * vouched for an ID that a repair was replacing. With the next one, an operator's promotion canceled a repair whose
     * removal was already proposed. With the last one, members with large stores elected a leader while a newer member
     * with a small store was in its initial check.
     */
    @ParameterizedTest
    @ValueSource(longs = {1051, 1231, 1462, 132279076528797L, 132279076515387L, 267050519846411L})
    void regressionSeedsPass(long seed) {
        assertThat(ClusterRun.run(seed, new QuoinMembers(), 0).violation()).isNull();
    }

    /**
     * Seed 33 once found a bug. A member requested a snapshot and then restarted. The snapshot arrived after the
     * restart, before the new process had requested any snapshot. With the next two, the initial corruption check
     * delayed a snapshot while it waited for a hung or paused voter. With the last one, a hung write of the checkpoint
     * held back the entries before it.
     */
    @ParameterizedTest
    @ValueSource(longs = {33, 77077643452134L, 77077643490624L, 77077643456264L})
    void sharedLogRegressionSeedsPass(long seed) {
        assertThat(ClusterRun.run(seed, new QuoinMembers(Engine.SHARED_LOG), 0).violation())
                .isNull();
    }

    @Test
    @Tag("full")
    void everyMethodHasAGenerator() {
        Set<EtcdMethods> missing = EnumSet.allOf(EtcdMethods.class);
        for (long seed = 1; seed <= 100 && !missing.isEmpty(); seed++) {
            String trace = String.join(
                    "\n",
                    ClusterRun.run(seed, new QuoinMembers(), Integer.MAX_VALUE).trace());
            missing.removeIf(method -> trace.contains(": " + method + " "));
        }
        assertThat(missing).as("methods that no simulated client calls").isEmpty();
    }

    @Test
    @Tag("full")
    void printsTraceOfSeed() {
        assertThat(run("--seeds", "1", "--first-seed", "3", "--trace")).isZero();
        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .contains("applied up to", "KV_PUT", "seed 3: no violation")
                .endsWith("seeds 1, violations 0\n");
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource({
        "grown, ADD_LEARNER",
        "migrated, migrates m1",
        "restored, restores a snapshot",
        "forced, forces a new cluster",
        "upgraded, upgrades m1"
    })
    void originFlagSelectsHowTheClusterBegins(String origin, String step) {
        // This seed has at least three voters, and no operator who changes the membership.
        assertThat(run("--origin", origin, "--seeds", "1", "--first-seed", "4", "--trace", "--trace-lines", "1000000"))
                .isZero();
        assertThat(bytes.toString(StandardCharsets.UTF_8)).contains(step);
    }

    @Test
    void badNumbersAreRefused() {
        assertThat(run("--seeds", "0")).isEqualTo(2);
        assertThat(run("--seeds", "many")).isEqualTo(2);
        assertThat(run("--consensus", "paxos")).isEqualTo(2);
        assertThat(run("--origin", "cloned")).isEqualTo(2);
        assertThat(run("--origin", "migrated", "--consensus", "shared-log")).isEqualTo(2);
        assertThat(run("--origin", "grown", "--consensus", "shared-log", "--log-loss"))
                .isEqualTo(2);
        assertThat(errors.toString().lines())
                .containsExactly(
                        "quoin sim: --seeds must be at least 1, not 0",
                        "quoin sim: Invalid value for option '--seeds': 'many' is not a long",
                        "quoin sim: Invalid value for option '--consensus': 'paxos' is not raft or shared-log",
                        "quoin sim: Invalid value for option '--origin': 'cloned' is not founded, grown, migrated,"
                                + " restored, forced or upgraded",
                        "quoin sim: --origin migrated needs --consensus raft",
                        "quoin sim: --origin and --log-loss exclude each other");
    }

    /** The simulator's checks are useful only if the runs reach the situations that the checks are meant for. */
    @Test
    @Tag("full")
    void seedsCoverIntendedSituations() {
        Figures all = Figures.NONE;
        // Seed 12 follows a script, so a seed with snapshots and random membership changes replaces it.
        for (long seed :
                LongStream.rangeClosed(1, 20).map(n -> n == 12 ? 27 : n).toArray()) {
            SeedResult result = ClusterRun.run(seed, new QuoinMembers(), 0);
            assertThat(result.violation()).as("seed " + seed).isNull();
            all = all.plus(result.figures());
        }
        System.out.println("simulator: 20 seeds: " + all);
        assertThat(all.answers()).isGreaterThan(1000);
        assertThat(all.events()).isGreaterThan(1000);
        assertThat(all.cancelled()).isGreaterThan(2);
        assertThat(all.terms()).isGreaterThan(30);
        assertThat(all.snapshots()).isGreaterThan(10);
        assertThat(all.changes()).isGreaterThan(10);
        assertThat(all.expired()).isGreaterThan(10);
    }

    private int run(String... arguments) {
        return Sim.commandLine(new PrintStream(bytes, true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(errors))
                .execute(arguments);
    }
}
