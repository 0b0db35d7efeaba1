package dev.quoin.ctl.command.record;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;

/** The {@code replay} command, which sends a recording to another cluster and compares the results. */
public final class ReplayCommand {
    private static final int MAX_IN_FLIGHT = 10_000;

    private ReplayCommand() {}

    public static Command command() {
        return new Command("replay", "[options] <file>", "Replays recorded requests and compares the results")
                .describe("Sends a recording to the etcd or Quoin cluster at --endpoints, at the "
                        + "recorded pace. Compares the responses and the final hash of all keys, "
                        + "and exits with code 1 if anything differs. Requests that the target "
                        + "already includes are skipped, so a recording can follow a restored "
                        + "snapshot; restore it with --bump-revision=0. If the file is -, reads standard input.")
                .example("quoinctl --endpoints=127.0.0.1:22379 replay --speed=0 traffic.jsonl")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.string("speed", "1", "speed relative to the recording (0 for no pauses)"),
                        Flag.number(
                                "in-flight",
                                1,
                                "maximum number of concurrent requests; above 1, requests on different "
                                        + "keys may be reordered, and revisions and hashes are not compared"))
                .does(arguments -> replay(new Run(arguments)));
    }

    private static void replay(Run run) {
        run.arguments().expect(1, 1, "replay takes one file");
        double speed = speed(run.flags().text("speed"));
        long inFlight = run.flags().number("in-flight");
        if (inFlight < 1 || inFlight > MAX_IN_FLIGHT) {
            throw ExitException.badArguments("--in-flight must be from 1 to " + MAX_IN_FLIGHT);
        }
        boolean same;
        try (Recording recording = Recording.open(run.arguments().word(0));
                Client client = run.open()) {
            same = new Replay(run, recording, client, speed, (int) inFlight).run();
        }
        if (!same) {
            throw ExitException.silent(ExitCode.ERROR);
        }
    }

    private static double speed(String text) {
        try {
            double speed = Double.parseDouble(text);
            if (speed >= 0 && speed < Double.POSITIVE_INFINITY) {
                return speed;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw ExitException.badArguments("--speed must be a non-negative number, not \"" + text + "\"");
    }
}
