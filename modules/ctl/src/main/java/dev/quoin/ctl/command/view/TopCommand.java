package dev.quoin.ctl.command.view;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.command.cost.CostRanking;
import dev.quoin.ctl.command.cost.CostReader;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.command.cost.StoredCosts;
import dev.quoin.ctl.command.cost.Times;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Reason;
import java.io.Console;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The {@code top} command, which shows a live view of a cluster's members, and of the load of its clients. */
public final class TopCommand {
    private static final Duration SHORTEST = Duration.ofMillis(100);
    /** The maximum time that an unresponsive member can delay a screen refresh. */
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    private TopCommand() {}

    public static Command command() {
        return new Command("top", "", "Shows a live view of the members and their clients")
                .describe("Shows each member's role and lag, and the cluster's "
                        + "rates, latencies and alarms. Refreshes until you press q. "
                        + "If the output is not a terminal, prints once. "
                        + "With --by, also shows the heaviest clients of all members, which needs the role root. "
                        + "With --data-dir, prints only the costs that those members have saved.")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.duration("interval", "2s", "refresh interval"),
                        Flag.bool("once", "print once and exit"),
                        Flag.string("by", "", "show costs by user, client, prefix, method, or all four"),
                        Flag.string("at", "", "print the costs of a minute in the last two hours: " + Times.FORMS),
                        Flag.duration("window", "1m", "print the average costs of this period"),
                        Flag.string("sort", "", "the column to sort the costs by: " + TopCosts.sortValues()),
                        Flag.number("limit", 20, "the maximum number of rows of costs"),
                        Flag.bool("prefixes", "show the prefixes with the most written bytes and writes"))
                .flags(StoredCosts.flags().toArray(Flag[]::new))
                .does(arguments -> top(new Run(arguments)));
    }

    private static void top(Run run) {
        run.arguments().expect(0, 0, "top takes no arguments");
        Duration interval = run.flags().duration("interval");
        if (interval.compareTo(SHORTEST) < 0) {
            throw ExitException.badArguments("--interval must be at least 100ms");
        }
        boolean isJson = Display.isJson(run);
        CostRanking.Options options = TopCosts.options(run.flags());
        Instant at = run.flags().isGiven("at") ? Times.parse(run.flags().text("at"), Instant.now()) : null;
        if (StoredCosts.isRequested(run) && options != null) {
            print(run, TopCosts.stored(run, options, at, run.flags().duration("window")));
            return;
        }
        try (Client cluster = run.open();
                CostReader reader = new CostReader(run, cluster)) {
            TopCosts costs = options == null ? null : new TopCosts(reader, options);
            if (costs != null && at != null) {
                print(run, costs.at(at, run.flags().duration("window")));
                return;
            }
            try (Sampler sampler = new Sampler(run, cluster)) {
                if (isJson || run.flags().on("once") || run.flags().isGiven("window") || !isTerminal()) {
                    once(run, sampler, costs, interval);
                } else {
                    live(sampler, costs, interval);
                }
            }
        } catch (RpcException e) {
            throw run.failure(ExitCode.ERROR, "", e);
        } catch (IOException e) {
            throw ExitException.of(ExitCode.ERROR, Reason.of(e));
        } catch (InterruptedException e) {
            throw ExitException.silent(ExitCode.ERROR);
        }
    }

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    private static boolean isTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    private static void print(Run run, TopCosts.Report report) {
        print(run, Display.isJson(run) ? List.of(Display.json(Map.of("costs", report.fields()))) : report.lines());
    }

    private static void print(Run run, List<String> lines) {
        lines.forEach(line -> run.out().println(Raw.ofText(line)));
    }

    private static void once(Run run, Sampler sampler, @Nullable TopCosts costs, Duration interval)
            throws InterruptedException {
        Duration timeout = run.flags().duration("command-timeout");
        Sample first = sampler.take(timeout, timeout);
        TimeUnit.NANOSECONDS.sleep(interval.toNanos());
        Sample second = sampler.take(timeout, timeout);
        TopCosts.Report report = costs == null ? null : costs.recent(run.flags().duration("window"));
        if (Display.isJson(run)) {
            Map<String, Object> fields = TopScreen.fields(first, second);
            if (report != null) {
                fields.put("costs", report.fields());
            }
            print(run, List.of(Display.json(fields)));
        } else {
            print(run, TopScreen.lines(first, second, report == null ? List.of() : report.lines()));
        }
    }

    private static void live(Sampler sampler, @Nullable TopCosts costs, Duration interval)
            throws IOException, InterruptedException {
        Sample last = sampler.take(interval, interval);
        Duration wait = interval.compareTo(LONGEST_WAIT) < 0 ? interval : LONGEST_WAIT;
        PolledQuery<List<String>> costLines = new PolledQuery<>(() -> costLines(costs, interval));
        int signal;
        try (LiveScreen screen = new LiveScreen()) {
            do {
                costLines.start();
                long until = System.nanoTime() + wait.toNanos();
                Sample now = sampler.take(wait, interval);
                // The table states its period, so an old one may stay while a member does not respond.
                List<String> below = costLines.result(until, Duration.ofMinutes(1), _ -> List.of("reading the costs"));
                screen.draw(TopScreen.lines(last, now, below));
                last = now;
            } while (screen.waits(interval));
            signal = screen.signal();
        }
        if (signal > 0) {
            throw ExitException.silent(128 + signal);
        }
    }

    private static List<String> costLines(@Nullable TopCosts costs, Duration interval) {
        try {
            return costs == null ? List.of() : costs.sinceLastRefresh(interval).lines();
        } catch (ExitException e) {
            return List.of(String.valueOf(e.text()));
        }
    }
}
