package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.compare.Plan;
import dev.quoin.benchmarks.proc.ProcessUsage;
import dev.quoin.benchmarks.server.Conditions;
import dev.quoin.benchmarks.server.ServerSpec;
import dev.quoin.benchmarks.server.ServerSpecs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** Options that select the servers: either one running server, or several that the benchmark starts. */
final class ServerOptions {
    private static final List<String> ONLY_COMPARED = List.of(
            "--baseline",
            "--quoin",
            "--server-flag",
            "--tls",
            "--mutual-tls",
            "--cpu-limit",
            "--sync-delay",
            "--link-delay",
            "--cold",
            "--busy",
            "--idle",
            "--without-restart",
            "--profile",
            "--members",
            "--auth",
            "--without-auth",
            "--keep-running",
            "--fresh",
            "--max-warmup",
            "--fail-on-loss",
            "--work-dir");

    @Option(
            names = "--compare",
            split = ",",
            paramLabel = "SERVER",
            description = "servers to start: a backend of Quoin (rocksdb, lmdb, mapdb), or label=PATH of an executable "
                    + "with etcd's flags, such as etcd=/usr/bin/etcd")
    List<String> compare = List.of();

    @Option(names = "--endpoint", paramLabel = "HOST:PORT", description = "measure an already running server")
    @Nullable
    String endpoint;

    @Option(names = "--pid", description = "with --endpoint: the server's process, whose CPU and memory to report")
    @Nullable
    Long pid;

    @Option(
            names = "--baseline",
            paramLabel = "LABEL",
            description =
                    "the server that ratios refer to (default: the first etcd, or else the first server, that finishes)")
    @Nullable
    String baseline;

    @Option(
            names = "--quoin",
            paramLabel = "PATH",
            description = "the Quoin launcher (default: the one built in this checkout)")
    @Nullable
    Path quoin;

    @Option(
            names = "--server-flag",
            paramLabel = "LABEL=FLAG",
            description = "a flag for one of the servers: rocksdb=--some-flag=value; may be repeated")
    List<String> serverFlags = List.of();

    @Option(
            names = "--tls",
            split = ",",
            paramLabel = "LABEL",
            description = "servers that use TLS for client and peer connections")
    List<String> tls = List.of();

    @Option(
            names = "--mutual-tls",
            description = "all servers use TLS, and require certificates from clients and peers")
    boolean mutualTls;

    @Option(names = "--keep-running", description = "measure only warm servers: omit cold, startup and idle figures")
    boolean keepRunning;

    @Option(
            names = "--fresh",
            description = "run one server at a time, and start it without data in each round; implied by --cold and "
                    + "by the compaction and snapshot workloads")
    boolean fresh;

    /** Returns the mode. An endpoint has no other server to take turns with, so it gets the long rounds of FRESH. */
    Plan.Mode mode(boolean loadNeedsFreshServers) {
        if (keepRunning) {
            return Plan.Mode.WARM_ONLY;
        }
        return fresh || loadNeedsFreshServers || endpoint != null ? Plan.Mode.FRESH : Plan.Mode.TURNS;
    }

    /** Rejects conflicting options. */
    void check(ParseResult given) {
        if (compare.isEmpty() == (endpoint == null)) {
            throw new IllegalArgumentException("specify the servers with either --compare or --endpoint; see --help");
        }
        if (endpoint == null && pid != null) {
            throw new IllegalArgumentException("--pid requires --endpoint");
        }
        for (String option : List.of("--cold", "--fresh")) {
            if (keepRunning && given.hasMatchedOption(option)) {
                throw new IllegalArgumentException("--keep-running and " + option + " cannot be combined");
            }
        }
        for (String option : ONLY_COMPARED) {
            if (endpoint != null && given.hasMatchedOption(option)) {
                throw new IllegalArgumentException(option + " requires --compare");
            }
        }
    }

    List<ServerSpec> specs(Conditions conditions) {
        return new ServerSpecs(launcher(quoin), serverFlags, tls)
                .read(compare).stream().map(server -> server.under(conditions)).toList();
    }

    /** Returns the given Quoin launcher, or else the one that this checkout has built. */
    static Optional<Path> launcher(@Nullable Path given) {
        return given != null
                ? Optional.of(given)
                : Optional.ofNullable(System.getProperty("quoin.launcher")).map(Path::of);
    }

    String baseline(List<ServerSpec> specs) {
        if (baseline == null) {
            return specs.stream()
                    .filter(ServerSpec::isEtcd)
                    .findFirst()
                    .orElse(specs.getFirst())
                    .label();
        }
        requireCompared("--baseline", baseline, specs);
        return baseline;
    }

    static void requireCompared(String option, String label, List<ServerSpec> specs) {
        if (specs.stream().noneMatch(server -> server.label().equals(label))) {
            throw new IllegalArgumentException(option + " names a server that is not in --compare: " + label);
        }
    }

    @Nullable
    ProcessUsage account() {
        if (pid == null) {
            return null;
        }
        if (ProcessHandle.of(pid).isEmpty()) {
            throw new IllegalArgumentException("--pid: no process " + pid);
        }
        return new ProcessUsage(pid);
    }
}
