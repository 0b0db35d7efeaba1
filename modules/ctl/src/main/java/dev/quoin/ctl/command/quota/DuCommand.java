package dev.quoin.ctl.command.quota;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.print.Printer;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.UsageRequest;
import dev.quoin.protocol.quota.UsageResponse;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import java.time.Duration;

/** The {@code du} command. One member scans its store, and returns only the sums. */
public final class DuCommand {
    private DuCommand() {}

    public static Command command() {
        return new Command("du", "[prefix]", "Shows which prefixes fill the store, and which grow")
                .describe("Shows the largest and the fastest growing prefixes as a tree, with the size of their "
                        + "current versions and of their history. ADDED counts the versions that were written in "
                        + "that time, and are still stored.")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.duration("since", "1h", "the time for which growth is shown, up to 24h"),
                        Flag.number("limit", 20, "the number of prefixes to select by size, and by growth"))
                .does(arguments -> show(new Run(arguments)));
    }

    private static void show(Run run) {
        run.arguments().expect(0, 1, "du takes at most one prefix");
        Duration since = run.flags().duration("since");
        if (!since.isPositive()) {
            throw ExitException.badArguments("--since must be positive");
        }
        UsageRequest request = UsageRequest.newBuilder()
                .setPrefix(Bytes.of(
                        run.arguments().count() == 0 ? "" : run.arguments().word(0)))
                .setSinceMillis(since.toMillis())
                .setLimit(run.flags().number("limit"))
                .build();
        Printer printer = run.printer();
        Endpoints.withNewEnough(run, client -> {
            // The scan takes as long as the store is large, but an unreachable member must still fail the command.
            client.call(
                    EtcdMethods.MAINTENANCE_STATUS,
                    StatusRequest.getDefaultInstance(),
                    StatusResponse.class,
                    run.freshLimit());
            Deadline limit = run.flags().isGiven("command-timeout") ? run.freshLimit() : Deadline.none();
            printer.usage(client.call(EtcdMethods.QUOTAS_USAGE, request, UsageResponse.class, limit));
        });
    }
}
