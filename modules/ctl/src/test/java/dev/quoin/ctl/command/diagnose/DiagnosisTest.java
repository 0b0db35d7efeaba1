package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.diagnose.Hour.delays;
import static dev.quoin.ctl.command.diagnose.Hour.row;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.ctl.command.cost.CostReader;
import dev.quoin.ctl.command.cost.MemberChecks;
import dev.quoin.protocol.check.CheckResult;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.cost.MemberVitals;
import dev.quoin.protocol.error.EtcdError;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiagnosisTest {
    private final Hour hour = new Hour();

    private static CostRow.Builder lists(String user, String prefix) {
        return row(user, "Range", prefix, 1500).setExaminedKeys(1500 * 5000).setResponseBytes(1500 * 1_000_000L);
    }

    private static CostRow.Builder puts(String user, String prefix, long calls) {
        return row(user, "Put", prefix, calls).setWrittenBytes(calls * 100).setRequestBytes(calls * 100);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void blamesNoLoadThatHarmsNobody(long seed) {
        Random random = new Random(seed);
        for (int load = 0; load < 8; load++) {
            int from = random.nextInt(Hour.MINUTES - 1);
            long calls = (long) Math.pow(10, random.nextDouble(1, 6));
            CostRow.Builder row = switch (random.nextInt(4)) {
                case 0 -> lists("busy" + load, "/busy/");
                // A client with a deep pipeline waits for its own writes.
                case 1 ->
                    puts("busy" + load, "/busy/", 60_000 + calls)
                            .setSlowCalls(calls)
                            .setSlowSeconds(-1);
                case 2 ->
                    row("busy" + load, "Watch", "/busy/", 0).setWatches(calls).setLeases(calls);
                default -> row("busy" + load, "DeleteRange", "/busy/", calls).setDeletedKeys(calls);
            };
            hour.plant(
                    random.nextInt(3), from, random.nextInt(from + 1, Hour.MINUTES + 1), minute -> minute.addRows(row));
        }

        assertThat(hour.causes()).isEmpty();
        assertThat(hour.text(null))
                .contains("Nothing suffered", "The heaviest clients")
                .doesNotContain("quoinctl");
    }

    @Test
    void blamesTheLoadThatRoseAndNotTheLargestSteadyOne() {
        hour.add(0, 60, puts("steady", "/steady/", 600_000))
                .add(20, 23, lists("reports", "/catalog/items/"))
                .slowDown(20, 23);

        assertThat(hour.causes()).containsExactly("list-flood reports /catalog/items/");
        assertThat(hour.text(null)).contains("EARLIER", "12:20 to 12:23 (ended 36 minutes ago)", "instead of 1 ms");
        assertThat(hour.text(Instant.ofEpochMilli(Hour.START + 40 * 60_000))).contains("Nothing suffered");
    }

    @Test
    void blamesAFloodThatSlowsOnlyTheListsOfOthers() {
        CostRow.Builder victim = row("search", "Range", "/index/", 60).setExaminedKeys(60_000);
        hour.add(0, 57, victim.clone())
                .add(
                        57,
                        60,
                        victim.setTimeNanos(60_000_000_000L).setSlowCalls(60).setSlowSeconds(-1))
                .add(57, 60, lists("reports", "/catalog/items/"));

        assertThat(hour.causes()).containsExactly("list-flood reports /catalog/items/");
    }

    @Test
    void ignoresOneBurstOfSlowCalls() {
        hour.slowDown(20, 21)
                .plantAll(20, 21, minute -> minute.getRowsBuilderList().forEach(row -> row.setSlowSeconds(0b11)));

        assertThat(hour.causes()).isEmpty();
    }

    @Test
    void reportsEachEpisodeWithItsOwnPrefix() {
        hour.add(10, 13, puts("batch", "/old/data/", 900_000))
                .slowDown(10, 13)
                .add(57, 60, puts("batch", "/new/data/", 300_000))
                .slowDown(57, 60);

        assertThat(hour.causes()).containsExactly("write-flood batch /old/data/", "write-flood batch /new/data/");
        assertThat(hour.findings()).extracting(Finding::isOngoing).containsExactly(false, true);
    }

    @Test
    void namesTheMethodOfAFloodByManyClients() {
        for (int i = 0; i < 30; i++) {
            hour.add(20, 22, lists("node" + i, "/catalog/items/").setClient("10.0.1." + i));
        }

        assertThat(hour.slowDown(20, 22).causes()).containsExactly("list-flood /catalog/items/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Snapshot", "Compact", "HashKV", "Defragment"})
    void namesFewCallsThatTakeMuchTime(String method) {
        hour.add(20, 22, row("cron", method, "", 12).setTimeNanos(50_000_000_000L));
        hour.add(30, 31, row("backup", method, "", 1).setTimeNanos(50_000_000_000L));

        assertThat(hour.causes()).containsExactly("call-flood cron");
    }

    @Test
    void slowsLoginsOnlyByAddress() {
        hour.add(57, 60, row("script", "Authenticate", "", 30_000).setClient("10.0.0.9"));

        assertThat(hour.findings())
                .extracting(Finding::next)
                .containsExactly("quoinctl quota set --client=10.0.0.9 --writes-per-second=25 --for=15m");
    }

    @Test
    void namesFailingCallsWithTheirError() {
        hour.add(
                        57,
                        60,
                        row("web", "Put", "/secret/", 60)
                                .setErrors(60)
                                .setMainError(EtcdError.PERMISSION_DENIED.text()))
                .add(
                        0,
                        60,
                        row("app1", "LeaseRevoke", "", 60).setErrors(30).setMainError(EtcdError.LEASE_NOT_FOUND.text()))
                .add(
                        0,
                        60,
                        row("app2", "Range", "/a/", 600).setErrors(20).setMainError("etcdserver: invalid auth token"));

        assertThat(hour.findings())
                .extracting(Finding::summary)
                .containsExactly(
                        "Put calls under /secret/ by user web at 10.0.0.1 fail with \"etcdserver: permission denied\".");
    }

    @Test
    void blamesTheCompactorForListsThatNeverFinish() {
        hour.add(
                        57,
                        60,
                        row("indexer", "Range", "/catalog/", 300)
                                .setErrors(30)
                                .setMainError(EtcdError.COMPACTED.text()))
                .add(57, 60, row("janitor", "Compact", "", 30));

        assertThat(hour.causes()).containsExactly("frequent-compaction janitor");
    }

    @Test
    void ignoresTheStreamsThatAStoppingMemberEnds() {
        hour.add(20, 21, row("app1", "Watch", "/a/", 0).setErrors(200).setMainError("UNAVAILABLE"))
                .plant(0, 21, 60, minute -> minute.setProcessStartMillis(Hour.START + 21 * 60_000));

        assertThat(hour.causes()).isEmpty();
    }

    @Test
    void takesTheWaitsOfALimitedClientForNoSlowdown() {
        hour.add(
                57, 60, puts("batch", "/b/", 300).setTimeNanos(300_000_000_000L).setLimitedCalls(300));

        assertThat(hour.causes()).containsExactly("client-limit batch");
    }

    @Test
    void reportsALeakOnlyWhileItGrows() {
        for (int minute = 0; minute < Hour.MINUTES; minute++) {
            hour.add(minute, minute + 1, row("leaky", "Watch", "/a/", 0).setWatches(Math.max(0, minute - 55) * 90L))
                    .add(
                            minute,
                            minute + 1,
                            row("fleet", "Watch", "/b/", 0).setWatches(Math.clamp(minute - 9, 0, 5) * 900L))
                    .add(
                            minute,
                            minute + 1,
                            row("new", "LeaseGrant", "", 0).setLeases(Math.max(0, minute - 57) * 900L));
        }

        assertThat(hour.causes()).containsExactly("many-watches leaky /a/");
        assertThat(hour.text(null)).doesNotContain("quota set");
    }

    @Test
    void namesTheWriterOnlyIfSpaceIsAtRisk() {
        Consumer<Long> fill = perMinute -> hour.plantAll(
                50,
                60,
                minute -> minute.getVitalsBuilder().setStoreBytes((100 << 20) + (minute.getNumber() - 49) * perMinute));
        hour.add(50, 60, puts("logs", "/logs/", 600).setWrittenBytes(50 << 20));

        fill.accept(50L << 20);
        assertThat(hour.causes()).isEmpty();
        fill.accept(600L << 20);
        assertThat(hour.causes()).containsExactly("growing-prefix logs /logs/");
    }

    @Test
    void ignoresGrowthThatEachCompactionUndoes() {
        hour.add(0, 60, puts("cache", "/cache/", 600).setWrittenBytes(100 << 20))
                .plantAll(
                        0,
                        60,
                        minute -> minute.getVitalsBuilder()
                                .setCompactedRevision(minute.getNumber() / 5)
                                .setStoreBytes(
                                        (5L << 30) + (minute.getNumber() % 5) * (100L << 20) + minute.getNumber()));

        assertThat(hour.causes()).isEmpty();
    }

    @Test
    void namesTheWriterThatFillsTheStoreAfterACleanup() {
        hour.add(10, 18, puts("batch", "/a/", 600).setWrittenBytes(1 << 30))
                .plantAll(10, 18, minute -> minute.getVitalsBuilder().setStoreBytes((minute.getNumber() - 9) << 30))
                .add(55, 60, puts("batch", "/b/", 600).setWrittenBytes(1 << 29))
                .plantAll(55, 60, minute -> minute.getVitalsBuilder().setStoreBytes((minute.getNumber() - 54) << 29));

        assertThat(hour.findings())
                .extracting(finding -> finding.subject().get("prefix") + " " + finding.isOngoing())
                .containsExactly("/a/ false", "/b/ true");
    }

    @Test
    void takesTheLeasesThatARestartedMemberCountsAgainForNoLeak() {
        hour.add(0, 50, row("cache", "LeaseGrant", "", 120).setLeases(3600))
                .plant(
                        0,
                        50,
                        60,
                        minute -> minute.setProcessStartMillis(Hour.START + 50 * 60_000)
                                .addRows(row("cache", "LeaseGrant", "", 120)
                                        .setLeases(120 * (minute.getNumber() - 49))));

        assertThat(hour.causes()).isEmpty();
    }

    @Test
    void ignoresTokensThatAreRenewedAndLocksThatAreTried() {
        hour.add(20, 21, row("", "Range", "/a/", 20).setErrors(20).setMainError(EtcdError.INVALID_AUTH_TOKEN.text()))
                .add(20, 21, row("app1", "Authenticate", "", 1))
                .add(0, 60, row("app2", "Lock.Lock", "", 60).setErrors(60).setMainError("DEADLINE_EXCEEDED"));

        assertThat(hour.causes()).isEmpty();
    }

    @Test
    void blamesASlowDiskAndNotItsBusiestVictim() {
        hour.add(15, 60, puts("steady", "/steady/", 100_000))
                .plant(1, 20, 23, minute -> minute.getVitalsBuilder().setSyncs(delays(900, 60, 900)))
                .slowDown(20, 23);

        assertThat(hour.causes()).containsExactly("slow-disk m1");
    }

    @Test
    void reportsMildTroubleOnlyToExplainSlowCalls() {
        hour.plant(2, 20, 30, minute -> minute.getVitalsBuilder().setPauses(delays(300, 5, 40)))
                .plant(1, 40, 42, minute -> minute.getVitalsBuilder().setSyncs(delays(900, 12, 20)))
                .plantAll(50, 60, minute -> minute.getVitalsBuilder().setTerm(3));
        assertThat(hour.causes()).isEmpty();

        hour.slowDown(22, 24).slowDown(40, 42).slowDown(45, 46);
        assertThat(hour.causes()).containsExactly("process-pauses m2", "slow-disk m1", "unexplained-latency");
    }

    @Test
    void blamesThrottlingAndNotTheDisksAndLinksThatItDelays() {
        hour.plant(2, 20, 22, minute -> {
            MemberVitals.Builder vitals = minute.getVitalsBuilder()
                    .setThrottledMillis(40_000)
                    .setPauses(delays(300, 40, 200))
                    .setSyncs(delays(600, 40, 400));
            vitals.getPeersBuilderList().forEach(peer -> peer.setRoundTrips(delays(60, 60, 50)));
        });

        assertThat(hour.causes()).containsExactly("cpu-throttling m2");
    }

    @Test
    void reportsALinkThatBecameSlowAndNotOneThatIsLong() {
        hour.plant(
                        1,
                        0,
                        60,
                        minute -> minute.getVitalsBuilder().getPeersBuilder(0).setRoundTrips(delays(60, 70, 60)))
                .plant(
                        0,
                        20,
                        22,
                        minute -> minute.getVitalsBuilder()
                                .getPeersBuilderList()
                                .forEach(peer -> peer.setRoundTrips(delays(60, 70, 60))));

        assertThat(hour.causes()).containsExactly("slow-link m0");
    }

    @Test
    void reportsALeaderThatKeepsChanging() {
        hour.plantAll(50, 60, minute -> minute.getVitalsBuilder().setTerm(2 + 3 * (minute.getNumber() - 49)));

        assertThat(hour.causes()).containsExactly("election");
    }

    @Test
    void reportsAMemberThatRespondsOnlyToItsPeers() {
        List<MemberChecks> checks = List.of(new MemberChecks(2, "m2", List.of(), CostReader.SILENT));

        assertThat(Diagnosis.of(Timeline.of(hour.costs().subList(0, 2), null), checks, null)
                        .findings())
                .extracting(Finding::summary)
                .containsExactly("Member m2 does not respond to this client.");
    }

    @Test
    void showsACheckAsOngoingOnlyIfItFailsNow() {
        CheckResult.Builder backup = CheckResult.newBuilder()
                .setId("BACKUP")
                .setSeverity(CheckResult.Severity.ERROR)
                .setSummary("The backup fails\u001b[2J.")
                .setRemedy("quoinctl get 'a\\b'");
        hour.plantAll(55, 60, minute -> minute.addChecks(backup));
        assertThat(hour.findings()).extracting(Finding::isOngoing).containsExactly(false);

        hour.checks.add(backup.build());
        assertThat(hour.text(null))
                .contains("NOW", "The backup fails\\x1b[2J. (BACKUP, error)", "12:55 to now", "quoinctl get 'a\\b'");
    }
}
