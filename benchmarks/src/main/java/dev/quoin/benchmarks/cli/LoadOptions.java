package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.compare.Plan;
import dev.quoin.benchmarks.load.LoadShape;
import dev.quoin.benchmarks.load.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that define the load. */
final class LoadOptions {
    @Option(
            names = "--workload",
            split = ",",
            defaultValue = "put,linearizable-get,get",
            description = "workloads to run, in order (default: ${DEFAULT-VALUE}): put, update, get, "
                    + "linearizable-get, list, list-stream, txn, mixed, compaction, watch, watch-prefix, watch-own, "
                    + "lease-grant, lease-keep-alive, empty, snapshot, reads-under-writes, kubernetes (simulated; "
                    + "benchmarks/bench control-plane runs a real control plane), flood")
    List<String> workloads = List.of();

    @Option(names = "--connections", defaultValue = "100", description = "TCP connections (default: ${DEFAULT-VALUE})")
    int connections;

    @Option(
            names = "--clients",
            defaultValue = "1000",
            description =
                    "concurrent requests over all connections; lists use at most 8 " + "(default: ${DEFAULT-VALUE})")
    int clients;

    @Option(
            names = "--watchers",
            defaultValue = "1000",
            description = "watchers in the watch, watch-prefix and watch-own workloads; one stream per connection "
                    + "(default: ${DEFAULT-VALUE})")
    int watchers;

    @Option(
            names = "--value-size",
            defaultValue = "256",
            description = "value size in bytes (default: ${DEFAULT-VALUE})")
    int valueBytes;

    @Option(names = "--keys", defaultValue = "100000", description = "distinct keys (default: ${DEFAULT-VALUE})")
    long keys;

    @Option(names = "--list-keys", defaultValue = "10000", description = "keys per list (default: ${DEFAULT-VALUE})")
    int listKeys;

    @Option(
            names = "--write-percent",
            defaultValue = "20",
            description = "share of puts in the mixed workload (default: ${DEFAULT-VALUE})")
    int writePercent;

    @Option(
            names = "--superseded",
            defaultValue = "1000000",
            description = "revisions that the compaction workload removes (default: ${DEFAULT-VALUE})")
    long superseded;

    @Option(
            names = "--rate",
            defaultValue = "0",
            description = "requests per second, for request-response workloads; latency is then measured from the "
                    + "time that a request was due (default: no limit)")
    long rate;

    @Option(names = "--seed", defaultValue = "1", description = "random seed (default: ${DEFAULT-VALUE})")
    long seed;

    @Option(
            names = "--rounds",
            description = "measurements per server (default: 30; 3 with --duration, --fresh or --endpoint)")
    @Nullable
    Integer rounds;

    @Option(
            names = "--cold",
            defaultValue = "0",
            description = "measure this many requests separately after startup, before the warm-up "
                    + "(default: ${DEFAULT-VALUE}, none)")
    long cold;

    @Option(
            names = "--busy",
            defaultValue = "0s",
            description = "load by 300 clients on 30 connections before the warm-up, so few clients can test a server "
                    + "that has served many requests (default: ${DEFAULT-VALUE}, none)")
    Duration busy = Duration.ZERO;

    @Option(names = "--warmup", description = "load before measuring (default: 5s)")
    @Nullable
    Duration warmUp;

    @Option(
            names = "--max-warmup",
            description = "extend the warm-up to at most this time per server, until the JIT compilers are quiet "
                    + "(default: 1m; no extension with --warmup or --fresh)")
    @Nullable
    Duration maxWarmUp;

    @Option(
            names = "--duration",
            description = "maximum duration of a server's turn (default: 1s; 10s with --fresh or --endpoint)")
    @Nullable
    Duration time;

    @Option(names = "--requests", description = "maximum requests per turn (default: no limit)")
    long requests = Long.MAX_VALUE;

    @Option(
            names = "--idle",
            defaultValue = "5s",
            description = "how long to measure the idle server (default: ${DEFAULT-VALUE})")
    Duration idle = Duration.ZERO;

    @Option(names = "--without-restart", description = "skip the restart measurement at the end, to save time")
    boolean withoutRestart;

    @Option(names = "--profile", description = "repeat each workload once with the CPU profiler (JVM servers only)")
    boolean profile;

    @Option(
            names = "--members",
            defaultValue = "1",
            description = "members per cluster; connections are spread over them, and CPU and memory are totals "
                    + "(default: ${DEFAULT-VALUE})")
    int members;

    @Option(
            names = "--auth",
            description = "enable authentication and send the load as a non-root user with access to all keys")
    boolean auth;

    @Option(
            names = "--without-auth",
            paramLabel = "LABEL",
            description = "with --auth: a server that keeps authentication off, for comparison; may be repeated")
    List<String> withoutAuth = List.of();

    @Option(
            names = "--work-dir",
            description = "parent of the temporary data directories (default: the system's temporary directory)")
    Path folder = Path.of(System.getProperty("java.io.tmpdir"));

    Plan plan(ServerOptions servers) {
        List<Workload> chosen = workloads.stream().map(Workload::of).toList();
        LoadShape shape =
                new LoadShape(connections, clients, watchers, valueBytes, keys, listKeys, writePercent, seed, rate);
        chosen.forEach(workload -> workload.check(shape));
        Plan.Mode mode = servers.mode(cold > 0 || chosen.stream().anyMatch(Workload::measuresMaintenance));
        boolean shortTurns = mode != Plan.Mode.FRESH;
        return new Plan(
                chosen,
                shape,
                mode,
                Objects.requireNonNullElse(rounds, shortTurns && time == null ? 30 : 3),
                cold,
                busy,
                Objects.requireNonNullElse(warmUp, Duration.ofSeconds(5)),
                Objects.requireNonNullElse(maxWarmUp, Duration.ofMinutes(shortTurns && warmUp == null ? 1 : 0)),
                Objects.requireNonNullElse(time, Duration.ofSeconds(shortTurns ? 1 : 10)),
                requests,
                idle,
                !withoutRestart,
                superseded,
                profile,
                members,
                auth,
                withoutAuth,
                folder);
    }

    private static String authentication(Plan plan) {
        String except = plan.withoutAuth().isEmpty() ? "" : "; off at " + String.join(", ", plan.withoutAuth());
        return plan.auth() ? "on; every request carries a token" + except : "off";
    }

    /** Returns the settings that the report lists. */
    static Map<String, String> describe(Plan plan) {
        LoadShape shape = plan.shape();
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("members of each server", Integer.toString(plan.members()));
        facts.put("authentication", authentication(plan));
        facts.put("connections", Integer.toString(shape.connections()));
        facts.put(
                "clients",
                shape.clients() + ", each with one request under way (lists: " + Workload.LIST.clients(shape.clients())
                        + ")");
        if (shape.rate() > 0) {
            facts.put("most requests/s", Long.toString(shape.rate()));
        }
        facts.put("watchers", Integer.toString(shape.watchers()));
        facts.put(
                "value",
                shape.valueBytes() + " bytes that do not compress"
                        + (plan.workloads().contains(Workload.KUBERNETES)
                                ? "; kubernetes uses its own compressible values"
                                : ""));
        facts.put("keys", Long.toString(shape.keys()));
        facts.put("rounds", plan.rounds() + ", every server once in each");
        facts.put("first requests after a start, apart", Long.toString(plan.coldRequests()));
        facts.put("load by 300 clients before the warm-up", text(plan.busy()));
        facts.put("warm-up", text(plan.warmUp()));
        if (plan.maxWarmUp().compareTo(plan.warmUp()) > 0) {
            facts.put("warm-up while JIT compilers are busy", "at most " + text(plan.maxWarmUp()));
        }
        if (plan.mode() != Plan.Mode.FRESH) {
            facts.put("turns", "in random order; all servers keep running, and their CPU time between turns counts");
        }
        facts.put(
                "measured",
                "at most " + text(plan.time())
                        + (plan.requests() == Long.MAX_VALUE ? "" : " or " + plan.requests() + " requests"));
        facts.put(
                "workloads",
                plan.workloads().stream()
                        .map(w -> w.text() + " (" + w.description() + ")")
                        .collect(Collectors.joining(", ")));
        return facts;
    }

    private static String text(Duration time) {
        return time.toMillis() / 1000.0 + " s";
    }
}
