package dev.quoin.ctl.command.view;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.ClientConfig;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Reason;
import java.io.Console;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The {@code top} command, which shows a live view of a cluster's members. */
public final class TopCommand {
    private static final Duration SHORTEST = Duration.ofMillis(100);
    /** The maximum time that an unresponsive member can delay a screen refresh. */
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    private TopCommand() {}

    public static Command command() {
        return new Command("top", "", "Shows a live view of the members")
                .describe("Shows each member's role and lag, and the cluster's "
                        + "rates, latencies and alarms. Refreshes until you press q. "
                        + "If the output is not a terminal, prints once.")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.duration("interval", "2s", "refresh interval"),
                        Flag.bool("once", "print once and exit"),
                        Flag.bool("prefixes", "show which keys change most (watches all keys)"))
                .does(arguments -> top(new Run(arguments)));
    }

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    private static void top(Run run) {
        run.arguments().expect(0, 0, "top takes no arguments");
        Duration interval = run.flags().duration("interval");
        if (interval.compareTo(SHORTEST) < 0) {
            throw ExitException.badArguments("--interval must be at least 100ms");
        }
        // Read the configuration once, because it may prompt for a password.
        ClientConfig config = run.config();
        Duration timeout = run.flags().duration("command-timeout");
        try (Sampler sampler = new Sampler(run, config, timeout);
                Client watching = run.open(config)) {
            BusyPrefixes busy = run.flags().on("prefixes") ? new BusyPrefixes(watching) : null;
            Console console = System.console();
            if (run.flags().on("once") || console == null || !console.isTerminal()) {
                once(run, sampler, busy, interval, timeout);
            } else {
                live(sampler, busy, interval);
            }
        } catch (RpcException e) {
            throw run.failure(ExitCode.ERROR, "", e);
        } catch (IOException e) {
            throw ExitException.of(ExitCode.ERROR, Reason.of(e));
        } catch (InterruptedException e) {
            throw ExitException.silent(ExitCode.ERROR);
        }
    }

    private static List<String> prefixes(@Nullable BusyPrefixes busy) {
        return busy == null ? List.of() : busy.lines();
    }

    private static void once(Run run, Sampler sampler, @Nullable BusyPrefixes busy, Duration interval, Duration timeout)
            throws InterruptedException {
        Sample first = sampler.take(timeout, timeout);
        TimeUnit.NANOSECONDS.sleep(interval.toNanos());
        TopScreen.lines(first, sampler.take(timeout, timeout), prefixes(busy))
                .forEach(line -> run.out().println(Raw.ofText(line)));
    }

    private static void live(Sampler sampler, @Nullable BusyPrefixes busy, Duration interval)
            throws IOException, InterruptedException {
        Sample last = sampler.take(interval, interval);
        Duration wait = interval.compareTo(LONGEST_WAIT) < 0 ? interval : LONGEST_WAIT;
        int signal;
        try (LiveScreen screen = new LiveScreen()) {
            do {
                Sample now = sampler.take(wait, interval);
                screen.draw(TopScreen.lines(last, now, prefixes(busy)));
                last = now;
            } while (screen.waits(interval));
            signal = screen.signal();
        }
        if (signal > 0) {
            throw ExitException.silent(128 + signal);
        }
    }
}
