package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.report.Report;
import dev.quoin.benchmarks.sample.DataSample;
import dev.quoin.benchmarks.sample.RecordingSampler;
import dev.quoin.benchmarks.sample.SnapshotSampler;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Options that take the data and the load from a user's cluster. */
final class SnapshotOptions {
    private static final List<String> CONFLICTS = List.of(
            "--endpoint",
            "--workload",
            "--keys",
            "--value-size",
            "--list-keys",
            "--watchers",
            "--superseded",
            "--auth",
            "--tls",
            "--busy",
            "--cold",
            "--fresh");

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "restore this snapshot of etcd or Quoin into each server, and take the load from its keys "
                    + "and history; changes the defaults to --rate=1000 --write-percent=50 --clients=64 "
                    + "--connections=4 --rounds=120 --duration=500ms")
    @Nullable
    Path snapshot;

    @Option(
            names = "--recording",
            paramLabel = "FILE",
            description = "with --snapshot: take the writes from this output of quoinctl record")
    @Nullable
    Path recording;

    List<Path> files() {
        return Stream.of(snapshot, recording).filter(Objects::nonNull).toList();
    }

    /** Keeps a snapshot's data out of a shared log, and adds that assumption to the report's settings. */
    List<ServerSpec> adapt(List<ServerSpec> servers, Map<String, String> settings) throws IOException {
        List<ServerSpec> adapted = new ArrayList<>();
        for (ServerSpec server : servers) {
            adapted.add(snapshot == null ? server : server.withLocalLog());
        }
        if (!adapted.equals(servers)) {
            settings.put(
                    Report.ASSUMED + "consensus",
                    "Raft instead of the distribution's shared log; omit --consensus=raft when you select a backend");
        }
        return adapted;
    }

    /** Verifies and samples the files. Returns null without {@code --snapshot}. */
    @Nullable
    DataSample read(CommandLine command, long seed) throws IOException {
        if (snapshot == null) {
            if (recording != null) {
                throw new IllegalArgumentException("--recording requires --snapshot");
            }
            return null;
        }
        for (String option : CONFLICTS) {
            if (command.getParseResult().hasMatchedOption(option)) {
                throw new IllegalArgumentException("--snapshot and " + option + " cannot be combined");
            }
        }
        command.getErr().println("verifying and sampling " + snapshot);
        DataSample sample = SnapshotSampler.read(snapshot, seed);
        return recording == null ? sample : RecordingSampler.read(recording, sample, seed);
    }
}
