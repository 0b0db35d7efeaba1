package dev.quoin.ctl.command.diagnose;

import com.google.protobuf.ByteString;
import dev.quoin.ctl.command.cost.MemberChecks;
import dev.quoin.ctl.command.cost.MemberCosts;
import dev.quoin.protocol.check.CheckResult;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.cost.DelaySummary;
import dev.quoin.protocol.cost.MemberVitals;
import dev.quoin.protocol.quota.LimitRule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An hour of three members with 20 innocent clients, in which a test plants causes. */
final class Hour {
    static final long START = Instant.parse("2027-01-08T12:00:00Z").toEpochMilli();
    static final int MINUTES = 60;
    static final long QUOTA = 8L << 30;

    final List<LimitRule> limits = new ArrayList<>();
    final List<CheckResult> checks = new ArrayList<>();
    private final List<List<CostMinute.Builder>> members = new ArrayList<>();

    Hour() {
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
                .setStartMillis(START + number * 60_000L)
                .setDurationMillis(number == MINUTES - 1 ? 59_999 : 60_000);
        MemberVitals.Builder vitals = minute.getVitalsBuilder()
                .setSyncs(delays(600, 1, 0))
                .setPauses(delays(300, 0, 0))
                .setLeaderId(1)
                .setTerm(2)
                .setStoreBytes(100 << 20)
                .setQuotaBytes(QUOTA)
                .setKeys(10_000);
        for (int peer = 1; peer < 3; peer++) {
            vitals.addPeersBuilder().setPeerId((member + peer) % 3).setRoundTrips(delays(60, 1, 0));
        }
        for (int client = member; client < 20; client += 3) {
            String user = "app" + client;
            minute.addRows(row(user, "Put", "/apps/" + client + "/", 300).setWrittenBytes(300_000));
            minute.addRows(row(user, "Range", "/apps/" + client + "/", 60).setExaminedKeys(600));
            minute.addRows(row(user, "Watch", "/apps/" + client + "/", 0).setWatches(10));
        }
        return minute;
    }

    /** Returns calls of 1 ms each. All innocent clients share the address. */
    static CostRow.Builder row(String user, String method, String prefix, long calls) {
        return CostRow.newBuilder()
                .setUser(user)
                .setClient("10.0.0.1")
                .setMethod(method)
                .setPrefix(ByteString.copyFromUtf8(prefix))
                .setCalls(calls)
                .setTimeNanos(calls * 1_000_000);
    }

    static DelaySummary delays(long count, long medianMillis, long slowCount) {
        long slowMicros = Math.max(80, medianMillis) * 1000;
        return DelaySummary.newBuilder()
                .setCount(count)
                .setMedianMicros(medianMillis * 1000)
                .setMaxMicros(slowCount == 0 ? 5000 : slowMicros)
                .setSlowCount(slowCount)
                .setSlowMicros(slowCount * slowMicros)
                .build();
    }

    /** Changes the minutes of a member from {@code from} up to, but without, {@code to}. */
    Hour plant(int member, int from, int to, Consumer<CostMinute.Builder> change) {
        members.get(member).subList(from, to).forEach(change);
        return this;
    }

    Hour plantAll(int from, int to, Consumer<CostMinute.Builder> change) {
        IntStream.range(0, 3).forEach(member -> plant(member, from, to, change));
        return this;
    }

    Hour add(int from, int to, CostRow.Builder row) {
        return plant(0, from, to, minute -> minute.addRows(row));
    }

    /** Makes the innocent clients' calls take 150 ms. */
    Hour slowDown(int from, int to) {
        return plantAll(
                from,
                to,
                minute -> minute.getRowsBuilderList().stream()
                        .filter(row -> row.getUser().startsWith("app"))
                        .forEach(row -> row.setTimeNanos(row.getCalls() * 150_000_000)
                                .setSlowCalls(row.getCalls())
                                .setSlowSeconds(-1)));
    }

    List<MemberCosts> costs() {
        return IntStream.range(0, 3)
                .mapToObj(id -> new MemberCosts(
                        id,
                        "m" + id,
                        members.get(id).stream().map(CostMinute.Builder::build).toList(),
                        ""))
                .toList();
    }

    Diagnosis diagnose() {
        return Diagnosis.of(Timeline.of(costs(), null), List.of(new MemberChecks(0, "m0", checks, "")), limits);
    }

    List<Finding> findings() {
        return diagnose().findings();
    }

    /** Returns the kind and the subject of each finding. */
    List<String> causes() {
        return findings().stream()
                .map(finding -> Stream.concat(
                                Stream.of(finding.kind()),
                                Stream.of("user", "prefix", "member", "check")
                                        .filter(finding.subject()::containsKey)
                                        .map(finding.subject()::get))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    String text(@Nullable Instant at) {
        return String.join("\n", new Report(diagnose(), costs(), Map.of(), at).lines());
    }
}
