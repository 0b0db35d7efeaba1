package dev.quoin.tests.scale.benchmark;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The command line of the benchmark. */
@Command(
        name = "benchmarks/bench control-plane",
        sortOptions = false,
        description = {
            "Compares stores under a real Kubernetes control plane: 2 API servers, the controller manager and the "
                    + "scheduler, on 3 members with kubeadm's flags and TLS. Under load, 8 clients create, update and "
                    + "delete ConfigMaps of 10 KiB as fast as they can.",
            "",
            "Requires Linux, and kube-apiserver on the PATH with the other Kubernetes servers in its directory. "
                    + "The members inherit QUOIN_JAVA_OPTS.",
            ""
        },
        footer = {"", "Exit code: 0 on success, 1 if a request or a process failed, 2 for invalid arguments."})
final class Options {
    @Option(
            names = "--compare",
            required = true,
            split = ",",
            paramLabel = "LABEL=PATH",
            description = "programs that accept etcd's flags; the first is the baseline. A wrapper script must exec "
                    + "the server.")
    List<String> compare = List.of();

    @Option(names = "--rounds", paramLabel = "N", description = "measurements per store (default: ${DEFAULT-VALUE})")
    int rounds = 3;

    @Option(
            names = "--idle",
            defaultValue = "15s",
            paramLabel = "DURATION",
            description = "the phase without load, which times 40 Lease updates per second (default: ${DEFAULT-VALUE})")
    Duration idle = Duration.ZERO;

    @Option(
            names = "--early",
            defaultValue = "180s",
            paramLabel = "DURATION",
            description = "the first load phase, which includes a JVM's warm-up (default: ${DEFAULT-VALUE})")
    Duration early = Duration.ZERO;

    @Option(
            names = "--late",
            defaultValue = "60s",
            paramLabel = "DURATION",
            description = "the second load phase (default: ${DEFAULT-VALUE}); 0s skips any phase")
    Duration late = Duration.ZERO;

    @Option(names = "--json", paramLabel = "FILE", description = "write all results to this file after each turn")
    @Nullable
    Path json;

    @Option(
            names = "--work-dir",
            paramLabel = "DIRECTORY",
            description = "parent of the temporary data directories (default: the system's temporary directory)")
    Path workDirectory = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(names = "--help", usageHelp = true, description = "print this text")
    boolean help;

    CommandLine commandLine() {
        return new CommandLine(this).registerConverter(Duration.class, Options::duration);
    }

    /** Rejects invalid options. Error messages name the offending option. */
    void validate() {
        if (rounds < 1) {
            throw new IllegalArgumentException("--rounds must be at least 1, not " + rounds);
        }
        if (!Files.isDirectory(workDirectory)) {
            throw new IllegalArgumentException("--work-dir: no directory at " + workDirectory);
        }
        if (json != null && !Files.isDirectory(json.toAbsolutePath().resolveSibling(""))) {
            throw new IllegalArgumentException("--json: no directory for " + json);
        }
    }

    /** Returns the programs by label, in the order given. */
    Map<String, Path> programs() {
        Map<String, Path> programs = new LinkedHashMap<>();
        for (String text : compare) {
            String[] parts = text.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                throw new IllegalArgumentException("--compare takes LABEL=PATH, not \"" + text + "\"");
            }
            Path program = Path.of(parts[1]).toAbsolutePath();
            if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
                throw new IllegalArgumentException("no executable at " + program);
            }
            if (programs.put(parts[0], program) != null) {
                throw new IllegalArgumentException("two stores are named " + parts[0]);
            }
        }
        return programs;
    }

    private static Duration duration(String text) {
        if (!text.contains("-")) {
            try {
                return Duration.parse("PT" + text);
            } catch (DateTimeParseException e) {
                // Reported below.
            }
        }
        throw new TypeConversionException("not a duration such as 15s or 3m: " + text);
    }
}
