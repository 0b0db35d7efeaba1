package dev.quoin.ctl.command.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.ctl.command.cost.MemberCosts;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.cost.DelaySummary;
import dev.quoin.protocol.cost.MemberVitals;
import dev.quoin.protocol.cost.PeerRoundTrips;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Plants causes in an hour of three members with 20 innocent clients. */
class DiagnosisTest {
    private static final Instant START = Instant.parse("2027-01-08T12:00:00Z");
    private static final int MINUTES = 60;
    private static final DelaySummary FAST = delays(600, 1, 0);

    private final List<List<CostMinute.Builder>> members = new ArrayList<>();

    DiagnosisTest() {
        for (int member = 0; member < 3; member++) {
            members.add(new ArrayList<>());
            for (int number = 0; number < MINUTES; number++) {
                members.get(member).add(quietMinute(member, number));
            }
        }
    }

    private static CostMinute.Builder quietMinute(int member, int number) {
        CostMinute.Builder minute = CostMinute.newBuilder()
                .setNumber(number)
                .setStartMillis(START.toEpochMilli() + number * 60_000L)
                .setDurationMillis(60_000);
        MemberVitals.Builder vitals = minute.getVitalsBuilder()
                .setSyncs(FAST)
                .setPauses(delays(300, 0, 0))
                .setKeys(10_000);
        for (int peer = 1; peer < 3; peer++) {
            vitals.addPeersBuilder().setPeerId((member + peer) % 3).setRoundTrips(delays(60, 1, 0));
        }
        for (int client = member; client < 20; client += 3) {
            String user = "app" + client;
            minute.addRows(row(user, "Put", "/apps/" + client + "/", 300).setWrittenBytes(300_000));
            minute.addRows(
                    row(user, "DeleteRange", "/apps/" + client + "/", 200).setDeletedKeys(200));
            minute.addRows(row(user, "Range", "/apps/" + client + "/", 60).setExaminedKeys(6000));
            minute.addRows(row(user, "Watch", "/apps/" + client + "/", 0).setWatches(10));
        }
        return minute;
    }

    private static CostRow.Builder row(String user, String method, String prefix, long calls) {
        return CostRow.newBuilder()
                .setUser(user)
                .setClient("10.0.0.1")
                .setMethod(method)
                .setPrefix(ByteString.copyFromUtf8(prefix))
                .setCalls(calls)
                .setTimeNanos(calls * 1_000_000);
    }

    private static DelaySummary delays(long count, long medianMillis, long slowCount) {
        long slowMicros = Math.max(80, medianMillis) * 1000;
        return DelaySummary.newBuilder()
                .setCount(count)
                .setMedianMicros(medianMillis * 1000)
                .setMaxMicros(slowCount == 0 ? 5000 : slowMicros)
                .setSlowCount(slowCount)
                .setSlowMicros(slowCount * slowMicros)
                .build();
    }

    private void plant(int member, int from, int to, Consumer<CostMinute.Builder> change) {
        members.get(member).subList(from, to).forEach(change);
    }

    private void slowLink(int member, int peer, int from, int to, DelaySummary trips) {
        plant(member, from, to, minute -> {
            for (PeerRoundTrips.Builder each : minute.getVitalsBuilder().getPeersBuilderList()) {
                if (each.getPeerId() == peer) {
                    each.setRoundTrips(trips);
                }
            }
        });
    }

    private Diagnosis diagnose(@Nullable Instant at) {
        List<MemberCosts> costs = IntStream.range(0, 3)
                .mapToObj(id -> new MemberCosts(
                        id,
                        "m" + id,
                        members.get(id).stream().map(CostMinute.Builder::build).toList(),
                        ""))
                .toList();
        return new Diagnosis(costs, Map.of(), at);
    }

    /** Returns the kind and the subject of each finding. */
    private static List<String> causes(Diagnosis diagnosis) {
        return ((List<?>) diagnosis.fields().get("findings"))
                .stream()
                        .map(finding -> (Map<?, ?>) finding)
                        .map(finding -> String.join(
                                " ",
                                List.of("kind", "user", "prefix", "member").stream()
                                        .filter(finding::containsKey)
                                        .map(name -> finding.get(name).toString())
                                        .toList()))
                        .toList();
    }

    @Test
    void blamesNeitherInnocentClientsNorAStartingMember() {
        slowLink(0, 1, 0, 2, delays(32, 5, 11));

        assertThat(causes(diagnose(null))).isEmpty();
        assertThat(diagnose(null).lines()).anyMatch(line -> line.contains("cannot tell"));
    }

    @Test
    void evidenceLeavesOutTheClientsCallsUnderOtherPrefixes() {
        plant(0, 5, 6, minute -> {
            minute.addRows(row("loader", "Txn", "/bulk/", 24).setWrittenBytes(2_400_000));
            minute.addRows(row("loader", "Txn", "/small/", 108).setWrittenBytes(2000));
        });

        assertThat(diagnose(null).lines()).anyMatch(line -> line.contains("0.4 Txn calls/s of 100 kB each"));
    }

    @Test
    void namesEachCauseAndNothingElse() {
        plant(
                0,
                5,
                8,
                minute -> minute.addRows(row("lister", "Range", "/big/", 600).setExaminedKeys(3_000_000)));
        plant(
                1,
                7,
                9,
                minute -> minute.addRows(row("writer", "Txn", "/jobs/", 30_000).setWrittenBytes(6_000_000)));
        plant(
                2,
                10,
                60,
                minute -> minute.addRows(row("watcher", "Watch", "/cfg/", 0).setWatches(1500)));
        plant(
                2,
                12,
                20,
                minute -> minute.addRows(row("leaser", "LeaseGrant", "", 100).setLeases(1600)));
        plant(
                0,
                14,
                16,
                minute -> minute.addRows(row("filler", "Put", "/blobs/", 50).setWrittenBytes(20_000_000)));
        plant(
                1,
                18,
                19,
                minute -> minute.addRows(row("app1", "DeleteRange", "/prod/", 1)
                        .setDeletedKeys(900)
                        .setDeleteRevision(77)));
        plant(0, 22, 25, minute -> minute.getVitalsBuilder().setSyncs(delays(500, 60, 500)));
        slowLink(0, 2, 26, 29, delays(60, 100, 60));
        slowLink(1, 2, 26, 29, delays(60, 100, 60));
        plant(1, 30, 33, minute -> minute.getVitalsBuilder().setThrottledMillis(30_000));

        assertThat(causes(diagnose(null)))
                .containsExactly(
                        "list-flood lister /big/",
                        "write-flood writer /jobs/",
                        "many-watches watcher /cfg/",
                        "many-leases leaser",
                        "growing-prefix filler /blobs/",
                        "mass-deletion app1 /prod/",
                        "slow-disk m0",
                        "slow-link m2",
                        "cpu-throttling m1");
        assertThat(String.join("\n", diagnose(null).lines()))
                .contains(
                        "12:05 to 12:08 (ended 51 minutes ago)",
                        "quoinctl quota set --client-user=watcher --watches=200")
                .contains("quoinctl revert /prod/ --to-revision=76 --only-deleted");
        assertThat(causes(diagnose(START.plusSeconds(36 * 60))))
                .containsExactly("many-watches watcher /cfg/", "cpu-throttling m1");
    }

    @Test
    void blamesAPausedProcessAndNotItsDiskOrLinks() {
        plant(
                1,
                10,
                12,
                minute -> minute.getVitalsBuilder()
                        .setPauses(delays(250, 30, 150))
                        .setSyncs(delays(600, 1, 200)));
        slowLink(0, 1, 10, 12, delays(60, 40, 40));
        slowLink(1, 2, 10, 12, delays(60, 40, 40));

        assertThat(causes(diagnose(null))).containsExactly("process-pauses m1");
    }

    @Test
    void tellsASpikeFromTheSteadyLoadOfKubernetes() {
        plant(
                0,
                0,
                MINUTES,
                minute -> minute.addRows(
                        row("kube", "Txn", "/registry/leases/nodes/", 6000).setWrittenBytes(1)));
        plant(
                0,
                20,
                22,
                minute -> minute.addRows(
                        row("kube", "Txn", "/registry/events/ci/", 60_000).setWrittenBytes(1)));

        assertThat(String.join("\n", diagnose(null).lines()))
                .containsSubsequence(
                        "EARLIER", "under /registry/events/ci/", "STEADY", "under /registry/leases/nodes/");
    }

    @Test
    void findsAFloodThatAUserSpreadsOverManyAddresses() {
        for (int host = 0; host < 100; host++) {
            String address = "10.1.0." + host;
            plant(
                    0,
                    3,
                    5,
                    minute -> minute.addRows(row("fleet", "Put", "/fleet/", 600).setClient(address)));
        }

        assertThat(causes(diagnose(null))).containsExactly("write-flood fleet /fleet/");
    }

    @Test
    void admitsWhatItCannotExplain() {
        for (int member = 0; member < 3; member++) {
            plant(
                    member,
                    40,
                    41,
                    minute -> minute.getRowsBuilderList().forEach(row -> row.setTimeNanos(row.getTimeNanos() * 500)));
            plant(member, 50, MINUTES, minute -> minute.getVitalsBuilder().setKeys(100));
        }

        assertThat(causes(diagnose(null))).containsExactly("unexplained-latency", "vanished-keys");
        assertThat(diagnose(START.minusSeconds(3600)).hasData()).isFalse();
    }

    @Test
    void escapesNamesInTextAndInCommands() {
        plant(0, 58, 60, minute -> minute.addRows(row("a\u001b[2J'b", "Put", "/\u0007/", 60_000)));

        assertThat(String.join("\n", diagnose(null).lines()))
                .doesNotContain("\u001b", "\u0007")
                .contains("under /\\a/", "--client-user=$'a\\033[2J\\047b'");
    }

    @Test
    void suggestsNoUserThatAShellWouldCutShort() {
        plant(0, 58, 60, minute -> minute.addRows(row("app1\0x", "Put", "/x/", 60_000)));

        assertThat(String.join("\n", diagnose(null).lines()))
                .contains("A flood")
                .doesNotContain("--client-user");
    }
}
