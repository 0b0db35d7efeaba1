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
    private static final int MOST_IN_FLIGHT = 10_000;

    private ReplayCommand() {}

    public static Command command() {
        return new Command("replay", "[options] <file>", "Sends recorded requests to another cluster, and compares")
                .describe(
                        "Sends what record has printed to the cluster of --endpoints, an etcd or a Quoin, at the pace "
                                + "at which it was recorded. Compares the answers, and at the end the hash of all keys. Ends "
                                + "with 1 where anything differs. What the target's state holds already is left out, so that a "
                                + "recording can follow a restored snapshot. A dash stands for the standard input.")
                .example("quoinctl --endpoints=127.0.0.1:22379 replay --speed=0 traffic.jsonl")
                .in(Groups.OVERVIEW)
                .flags(
                        Flag.string("speed", "1", "how many times as fast as recorded (0 for without pauses)"),
                        Flag.number(
                                "in-flight",
                                1,
                                "the most requests at a time; with more than 1, those on different keys may change "
                                        + "places, and revisions and hashes are not compared"))
                .does(arguments -> replay(new Run(arguments)));
    }

    private static void replay(Run run) {
        run.arguments().expect(1, 1, "replay takes one file");
        double speed = speed(run.flags().text("speed"));
        long inFlight = run.flags().number("in-flight");
        if (inFlight < 1 || inFlight > MOST_IN_FLIGHT) {
            throw ExitException.badArguments("--in-flight must be from 1 to " + MOST_IN_FLIGHT);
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
        throw ExitException.badArguments("--speed must be a number from 0 on, not \"" + text + "\"");
    }
}
