package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.compare.Comparison;
import dev.quoin.benchmarks.compare.EndpointRun;
import dev.quoin.benchmarks.compare.Plan;
import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.report.ServerInfo;
import dev.quoin.benchmarks.sample.DataSample;
import dev.quoin.benchmarks.server.Conditions;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures a running server, or starts several servers and compares them. */
@Command(
        name = "bench",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        subcommands = {
            Cluster.class,
            Upkeep.class,
            Sustained.class,
            Profile.class,
            Render.class,
            Join.class,
            PlotApplications.class,
            Diff.class,
            Delay.class
        },
        description = {
            "Measures requests/s, latency and server CPU per request.",
            "With --compare, the servers run on loopback, and take short turns in random order."
        },
        footer = {
            "Suites, run as bench SUITE; the scripts in benchmarks/suites describe their arguments:",
            "  published      Measures the published figures, and prints their table.",
            "  table          Compares the backends with etcd under ten workloads.",
            "  costs          Measures the CPU cost of TLS, encryption and other options.",
            "  control-plane  Compares stores under a real Kubernetes control plane.",
            "  ordinary       Compares small, limited clusters with etcd and kine.",
            "  incidents      Counts failed and slow requests while a member has trouble.",
            "  applications   Checks that applications keep working during a lasting fault.",
            "  streams        Checks that new authenticated streams get a response.",
            "  crowds         Checks that Quoin serves the bursts that etcd serves.",
            "  ranges         Compares the CPU time of each range shape with etcd.",
            "  methods        Ranks the cost of every RPC and command against etcd.",
            "  aging          Measures the cost of requests as a store ages.",
            "  mixed          Compares clusters of etcd and Quoin members.",
            "  shared-log     Compares Raft with a log in PostgreSQL.",
            "  backup         Measures the CPU cost of continuous backup.",
            "  flood          Measures latency while another client floods a prefix.",
            "  optimizations  Disables one optimization at a time.",
            "  regression     Compares this checkout with an earlier commit.",
            "  calibration    Checks the verdict on identical and on slowed servers.",
            "  warm           Compares three warm members with etcd.",
            "  long-run       Plots 30 minutes of a simulated Kubernetes cluster.",
            "  jmh            Runs the microbenchmarks.",
            "  record-objects Records the values of bench cluster from an API server."
        })
public final class Bench implements Callable<Integer> {
    private static final int MISUSED = 2;

    @Mixin
    Runner runner = new Runner(ServerSpec::isEtcdLabel);

    @Mixin
    ServerOptions which = new ServerOptions();

    @Mixin
    SnapshotOptions data = new SnapshotOptions();

    @Mixin
    LoadOptions load = new LoadOptions();

    @Mixin
    ConditionOptions limits = new ConditionOptions();

    @Option(
            names = "--threads",
            defaultValue = "1",
            description = "event loops of the load generator (default: ${DEFAULT-VALUE})")
    int threads;

    @Spec
    @Nullable
    CommandSpec spec;

    /** Creates the command. */
    public Bench() {}

    /** Runs the command and exits with 0 on success, 1 if the run failed, 2 on a usage error, or 3 on a loss. */
    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        CommandLine line = new CommandLine(new Bench());
        if (System.getProperty(CommandText.PROPERTY) != null) {
            // Only a checkout has the suites.
            line.getCommandSpec().usageMessage().footer(new String[0]);
        }
        return line.setOverwrittenOptionsAllowed(true)
                .registerConverter(Duration.class, Durations::parse)
                .setParameterExceptionHandler((e, parsed) -> {
                    e.getCommandLine()
                            .getErr()
                            .println("bench: " + Errors.line(e).replaceFirst("^Error: ", ""));
                    return MISUSED;
                })
                .setExecutionExceptionHandler((e, command, parsed) -> {
                    command.getErr().println("bench: " + Errors.line(e));
                    return e instanceof IllegalArgumentException ? MISUSED : Runner.FAILED;
                });
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        if (threads < 1) {
            throw new IllegalArgumentException("--threads must be at least 1, not " + threads);
        }
        which.check(command.getParseResult(), runner.compare);
        runner.output.check(data.files());
        DataSample sample = data.read(command, load.seed);
        if (sample != null) {
            load.useSnapshotDefaults(command.getParseResult());
        }
        Plan plan = load.plan(which, runner.folder, sample);
        if (plan.auth() && !which.tls.isEmpty()) {
            throw new IllegalArgumentException("--auth and --tls cannot be combined");
        }
        if (plan.auth() && which.mutualTls) {
            throw new IllegalArgumentException("--auth and --mutual-tls cannot be combined");
        }
        Conditions conditions = limits.read(plan.members(), which.mutualTls);
        Map<String, String> settings = LoadDescription.of(plan);
        String endpoint = which.endpoint;
        try (GrpcConnector connector = new GrpcConnector(threads)) {
            if (endpoint != null) {
                InetSocketAddress address = Endpoints.parse(endpoint);
                EndpointRun run = new EndpointRun(plan, address, which.account());
                ServerInfo server = new ServerInfo(run.label(), "not asked", List.of());
                return runner.run(List.of(server), conditions, settings, found -> run.run(connector, found));
            }
            List<ServerSpec> servers = data.adapt(runner.servers(conditions, which.tls), settings);
            plan.withoutAuth().forEach(label -> Checks.requireCompared("--without-auth", label, servers));
            Comparison comparison = new Comparison(plan, servers);
            return runner.run(
                    Runner.describe(servers), conditions, settings, found -> comparison.run(connector, found));
        }
    }
}
