package dev.quoin.ctl.command.check;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import java.util.Map;

/** The {@code check} command and its subcommands. */
public final class CheckCommand {

    /**
     * The workload of a check.
     *
     * @param perSecond the writes per second, for {@code check perf}
     * @param clients the number of concurrent clients
     * @param keys the number of keys to write, for {@code check datascale}
     */
    record Load(int perSecond, int clients, int keys) {}

    private static final Map<String, Load> LOADS = Map.of(
            "s", new Load(150, 50, 10_000),
            "m", new Load(1_000, 200, 100_000),
            "l", new Load(8_000, 500, 1_000_000),
            "xl", new Load(15_000, 1_000, 3_000_000));
    private static final Map<String, String> NAMES = Map.of("small", "s", "medium", "m", "large", "l", "xLarge", "xl");
    private static final Flag COMPACT = Flag.bool("auto-compact", "compact the history of the check afterwards");
    private static final Flag DEFRAGMENT = Flag.bool("auto-defrag", "defragment the members afterwards");
    private static final Flag LOAD = Flag.string("load", "s", "workload size: s, m, l or xl (small to xLarge)");

    private CheckCommand() {}

    public static Command command() {
        return new Command("check", "<subcommand>", "Checks the performance of a cluster")
                .in(Groups.UTILITY)
                .with(
                        new Command("perf", "[options]", "Checks write throughput and latency for 60 seconds")
                                .flags(
                                        LOAD,
                                        Flag.string("prefix", "/etcdctl-check-perf/", "prefix of the written keys"),
                                        COMPACT,
                                        DEFRAGMENT)
                                .does(arguments -> PerfCheck.run(new Run(arguments), load(new Run(arguments)))),
                        new Command("datascale", "[options]", "Writes many keys and reports the memory used")
                                .flags(
                                        LOAD,
                                        Flag.string(
                                                "prefix", "/etcdctl-check-datascale/", "prefix of the written keys"),
                                        COMPACT,
                                        DEFRAGMENT)
                                .does(arguments -> DatascaleCheck.run(new Run(arguments), load(new Run(arguments)))));
    }

    private static Load load(Run run) {
        String given = run.flags().text("load");
        Load load = LOADS.get(NAMES.getOrDefault(given, given));
        if (load == null) {
            throw ExitException.of(ExitCode.BAD_FEATURE, "unknown load option " + given);
        }
        return load;
    }
}
