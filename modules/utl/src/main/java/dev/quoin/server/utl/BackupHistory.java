package dev.quoin.server.utl;

import dev.quoin.backup.Point;
import dev.quoin.backup.restore.ChangeFeed;
import dev.quoin.backup.restore.HistoryWriter;
import dev.quoin.backup.restore.NetChanges;
import dev.quoin.backup.restore.RestorePlan;
import dev.quoin.backup.restore.Target;
import dev.quoin.cli.command.Flag;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** {@code backup history}: writes the changes of keys as protobuf, which quoinctl reads. */
final class BackupHistory {
    private static final String SINCE = "since";
    private static final String SINCE_REVISION = "since-revision";
    private static final String NET_OF = "net-changes-of";
    private static final String EXTERNAL = "external-user";
    private static final String WAIT_REVISION = "wait-for-revision";
    private static final String WAIT_MILLIS = "wait-millis";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final BackupInput input;
    private final HistoryWriter out;

    private BackupHistory(BackupInput input) {
        this.input = input;
        this.out = new HistoryWriter(input.with().out());
    }

    static Flag[] flags() {
        return new Flag[] {
            Flag.bool("prefix", "selects all keys that begin with KEY"),
            Flag.string(SINCE, "24h ago", "a time in RFC 3339, or a duration such as \"10m ago\""),
            Flag.number(SINCE_REVISION, 0, "starts after this revision, instead of at a time"),
            Flag.string(NET_OF, "", "writes one change for each key that this user has changed, in key order"),
            Flag.bool(EXTERNAL, "fails if that user's changes may be under an account that external users share"),
            Flag.number(WAIT_REVISION, 0, "waits until the backup reaches this revision, and fails if it does not"),
            Flag.number(WAIT_MILLIS, 0, "the maximum time to wait for that revision"),
            TargetFlags.HASH_CHECK
        };
    }

    static void run(BackupInput input) throws IOException {
        input.given().read().expect(1, 1, "backup history requires a key");
        Plaintext.requireAllowed(input.given(), input.sealing().isOn(), "backup history prints keys and values");
        new BackupHistory(input).write();
    }

    private void write() throws IOException {
        String user = input.given().text(NET_OF);
        Point end;
        if (user.isEmpty()) {
            end = replay(out);
        } else {
            try (ScratchStore scratch = new ScratchStore(input)) {
                NetChanges changes =
                        new NetChanges(scratch.backend(), user, input.given().on(EXTERNAL));
                end = replay(changes);
                changes.writeTo(out);
            }
        }
        out.end(end.revision());
    }

    /** Passes the selected changes to a sink, and returns the last point of the archive. */
    private Point replay(ChangeFeed.Sink sink) throws IOException {
        ToolArguments given = input.given();
        PrintStream messages = input.with().messages();
        Target since = given.number(SINCE_REVISION) > 0
                ? new Target(Target.Kind.REVISION, given.number(SINCE_REVISION))
                : new Target(Target.Kind.TIME, TargetFlags.time(given.text(SINCE), SINCE));
        Set<String> warnings = new HashSet<>();
        ChangeFeed feed = new ChangeFeed(KeyFlags.key(given), given.on("prefix"), since, sink, text -> {
            if (warnings.add(text)) {
                messages.println("Warning: " + text);
            }
        });
        List<RestorePlan> plans = awaitPlans(feed);
        if (!given.text(NET_OF).isEmpty()) {
            requirePast(plans.getLast().point());
        }
        out.begin(plans.getLast().timeline().clusterId());
        for (RestorePlan plan : plans) {
            try (ScratchStore scratch = new ScratchStore(input)) {
                input.restore(plan, scratch.backend(), ScratchStore.FOUNDERS, scratch.path(), feed);
            }
        }
        if (!given.text(NET_OF).isEmpty()) {
            // Otherwise a revert could stop at one of the user's own versions, and still report success.
            feed.requireComplete();
        }
        Point end = plans.getLast().point();
        messages.println("searched the backup from " + feed.first() + " to " + end);
        if (feed.beginsAfterStart()) {
            messages.println("the backup begins at " + feed.first() + ", and has no earlier changes");
        } else if (given.number(SINCE_REVISION) == 0 && given.text(NET_OF).isEmpty()) {
            messages.println("to look further back, raise --since");
        }
        return end;
    }

    private List<RestorePlan> awaitPlans(ChangeFeed feed) throws IOException {
        long revision = input.given().number(WAIT_REVISION);
        long start = System.nanoTime();
        while (true) {
            List<RestorePlan> plans = input.inHistoryOfMember(KeyFlags.directoryId(input.given()), feed::plans);
            long reached = plans.getLast().point().revision();
            if (reached >= revision) {
                return plans;
            }
            if (Duration.ofNanos(System.nanoTime() - start).toMillis()
                    >= input.given().number(WAIT_MILLIS)) {
                throw new IOException(
                        "the backup ends at revision " + reached + ", and lacks the changes up to revision " + revision
                                + "; check the leader's uploads, or wait longer with quoinctl's --command-timeout");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /** Refuses a start in the future, after which there would seem to be nothing to undo. */
    private void requirePast(Point end) throws IOException {
        ToolArguments given = input.given();
        long revision = given.number(SINCE_REVISION);
        if (revision > end.revision()) {
            throw new IOException(
                    "revision " + revision + " is in the future: the backup ends at revision " + end.revision());
        }
        if (revision == 0
                && TargetFlags.time(given.text(SINCE), SINCE) > Math.max(end.time(), System.currentTimeMillis())) {
            throw new IOException("the time " + given.text(SINCE) + " is in the future");
        }
    }
}
