package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.proc.ProcessAccount;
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
            "--cold",
            "--busy",
            "--idle",
            "--without-restart",
            "--profile",
            "--members",
            "--keep-running",
            "--work-dir");

    @Option(
            names = "--compare",
            split = ",",
            paramLabel = "SERVER",
            description = "servers to start: a backend of Quoin (rocksdb, lmdb, mapdb), or label=PATH of an executable "
                    + "with etcd's flags, such as etcd=/usr/bin/etcd")
    List<String> compare = List.of();

    @Option(names = "--endpoint", paramLabel = "HOST:PORT", description = "instead: a server that runs already")
    @Nullable
    String endpoint;

    @Option(names = "--pid", description = "with --endpoint: the server's process, whose CPU and memory to report")
    @Nullable
    Long pid;

    @Option(names = "--baseline", paramLabel = "LABEL", description = "whom ratios refer to (default: the first etcd)")
    @Nullable
    String baseline;

    @Option(
            names = "--quoin",
            paramLabel = "PATH",
            description = "the launcher that runs backends (default: that of this checkout)")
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
            description = "which of the servers are asked, and ask each other, over TLS")
    List<String> tls = List.of();

    @Option(
            names = "--keep-running",
            description = "start and warm up each server once, and let only the load go round: for many short rounds, "
                    + "which show small differences; no figures of starts and of memory at rest")
    boolean keepRunning;

    /** Rejects conflicting options. */
    void check(ParseResult given) {
        if (compare.isEmpty() == (endpoint == null)) {
            throw new IllegalArgumentException(
                    "say which servers to measure, with either --compare or --endpoint; --help says more");
        }
        if (endpoint == null && pid != null) {
            throw new IllegalArgumentException("--pid goes with --endpoint");
        }
        for (String option : List.of("--cold", "--profile")) {
            if (keepRunning && given.hasMatchedOption(option)) {
                throw new IllegalArgumentException("--keep-running and " + option + " do not go together");
            }
        }
        for (String option : ONLY_COMPARED) {
            if (endpoint != null && given.hasMatchedOption(option)) {
                throw new IllegalArgumentException(option + " goes with --compare");
            }
        }
    }

    List<ServerSpec> specs() {
        Optional<Path> launcher = quoin != null
                ? Optional.of(quoin)
                : Optional.ofNullable(System.getProperty("quoin.launcher")).map(Path::of);
        return new ServerSpecs(launcher, serverFlags, tls).read(compare);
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
            throw new IllegalArgumentException(option + " names no server that is compared: " + label);
        }
    }

    @Nullable
    ProcessAccount account() {
        if (pid == null) {
            return null;
        }
        if (ProcessHandle.of(pid).isEmpty()) {
            throw new IllegalArgumentException("--pid: no process " + pid);
        }
        return new ProcessAccount(pid);
    }
}
