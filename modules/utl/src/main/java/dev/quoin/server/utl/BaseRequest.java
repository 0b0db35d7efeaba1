package dev.quoin.server.utl;

import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.Timeline;
import dev.quoin.backup.restore.TimelineRange;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.GoDuration;
import dev.quoin.server.config.UsageException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** {@code backup base}. Leaves a request in the archive, which the leader finds at its next check, and waits. */
final class BaseRequest {
    private static final String TIMEOUT = "timeout";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    static final Flag FLAG = Flag.string(TIMEOUT, "10m", "how long to wait for the base");

    private BaseRequest() {}

    static void run(BackupInput input) throws IOException {
        Duration timeout = timeout(input.given().text(TIMEOUT));
        List<TimelineRange> ranges = input.currentHistory();
        TimelineRange newest = Collections.max(
                ranges, Comparator.comparing(range -> range.timeline().name()));
        Timeline timeline = newest.timeline();
        long segment = Math.max(0, newest.lastSegment());
        timeline.requestBase(segment);
        input.with().messages().println("waiting for the leader to upload a base to " + timeline.name());
        long began = System.nanoTime();
        while (true) {
            List<Checkpoint> bases = timeline.bases();
            if (!bases.isEmpty() && bases.getLast().segment() > segment) {
                input.with().out().println("base: " + timeline.baseName(bases.getLast()));
                return;
            }
            if (Duration.ofNanos(System.nanoTime() - began).compareTo(timeout) >= 0) {
                throw new IOException("no new base after " + input.given().text(TIMEOUT) + "; the request stays valid:"
                        + " check that the leader writes to timeline " + timeline.name() + ", and read its log");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private static Duration timeout(String text) {
        try {
            return GoDuration.parse(text);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new UsageException(
                    "invalid value \"" + text + "\" for --" + TIMEOUT + ": expected a duration such as 10m");
        }
    }
}
