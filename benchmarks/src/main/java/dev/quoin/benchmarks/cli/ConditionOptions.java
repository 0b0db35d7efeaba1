package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.server.Conditions;
import java.time.Duration;
import picocli.CommandLine.Option;

/** Options that imitate a small container, a cloud volume and a network. */
final class ConditionOptions {
    @Option(
            names = "--cpu-limit",
            paramLabel = "CORES",
            description = "CPU quota of each member, such as 0.25; needs root (default: none)")
    double cpuLimit;

    @Option(names = "--sync-delay", description = "time added to each sync; needs strace (default: none)")
    Duration syncDelay = Duration.ZERO;

    @Option(names = "--link-delay", description = "time added in each direction between members (default: none)")
    Duration linkDelay = Duration.ZERO;

    Conditions read(int members, boolean mutualTls) {
        if (!(cpuLimit == 0 || (cpuLimit >= 0.01 && cpuLimit <= 1024))) {
            throw new IllegalArgumentException("--cpu-limit must be from 0.01 to 1024, not " + cpuLimit);
        }
        if (linkDelay.isPositive() && members == 1) {
            throw new IllegalArgumentException("--link-delay requires --members above 1");
        }
        return new Conditions(cpuLimit, syncDelay, linkDelay, mutualTls);
    }
}
