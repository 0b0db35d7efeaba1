package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks that requests fail only during elections.
 *
 * <p>A gap is a period in which requests may fail. A gap starts when the test announces that it will remove the leader.
 * The gap ends when a request succeeds, but only if that request was sent after the leader was gone. Every failed
 * request must overlap a gap.
 */
final class ElectionGaps {
    /** Much longer than an election. This guards against a hang and does not measure performance. */
    private static final Duration MAX_GAP = Duration.ofSeconds(20);

    private final String what;
    private final List<Gap> gaps = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private long succeeded;
    private long leaderGoneAt = Long.MAX_VALUE;
    private long lastSuccess;
    private long longestPause;

    /** A period in which requests may fail. {@code to} is 0 while the gap is open. */
    private record Gap(String cause, long from, long to) {
        boolean overlaps(Failure failure) {
            return failure.to >= from && (to == 0 || failure.from <= to);
        }
    }

    private record Failure(String where, String error, long from, long to) {}

    ElectionGaps(String what) {
        this.what = what;
    }

    /** Opens a gap. Call this just before removing the leader. */
    synchronized void begin(String cause) {
        leaderGoneAt = Long.MAX_VALUE;
        lastSuccess = System.nanoTime();
        longestPause = 0;
        gaps.add(new Gap(cause, lastSuccess, 0));
    }

    /**
     * Adds a gap that lasts from the given time until now. Use it for an unplanned election, for example after the
     * machine stalled briefly.
     */
    synchronized void tolerate(String cause, long from) {
        gaps.addFirst(new Gap(cause, from, System.nanoTime()));
    }

    synchronized void succeeded(long begunAt) {
        succeeded++;
        long now = System.nanoTime();
        longestPause = Math.max(longestPause, now - lastSuccess);
        lastSuccess = now;
        if (begunAt >= leaderGoneAt) {
            Gap last = gaps.removeLast();
            gaps.add(new Gap(last.cause, last.from, now));
            leaderGoneAt = Long.MAX_VALUE;
            notifyAll();
        }
    }

    /** Returns the longest time without a success since the last gap began. */
    synchronized Duration longestPause() {
        return Duration.ofNanos(longestPause);
    }

    /** Returns the number of successful requests. */
    synchronized long count() {
        return succeeded;
    }

    synchronized void failed(String where, String error, long begunAt) {
        failures.add(new Failure(where, error, begunAt, System.nanoTime()));
    }

    /** Records that the leader is gone. */
    synchronized void markLeaderGone() {
        leaderGoneAt = System.nanoTime();
    }

    /**
     * Waits until requests succeed again.
     *
     * @return the duration of the gap
     */
    synchronized Duration awaitEnd() {
        Gap last = gaps.getLast();
        while (last.to == 0) {
            // The timeout starts when the leader is gone, because an etcd member can be slow to stop.
            long left = MAX_GAP.toNanos() - (System.nanoTime() - leaderGoneAt);
            if (left <= 0) {
                throw new AssertionError(
                        what + " did not resume within " + MAX_GAP + " of: " + last.cause + "; " + failures);
            }
            pause(left);
            last = gaps.getLast();
        }
        return Duration.ofNanos(last.to - last.from);
    }

    /** Verifies that at least one request succeeded and none failed outside a gap. */
    synchronized void verify() {
        assertThat(succeeded).as(what + " that succeeded").isPositive();
        assertThat(failures.stream()
                        .filter(failure -> gaps.stream().noneMatch(gap -> gap.overlaps(failure)))
                        .toList())
                .as(what + " that failed outside an election gap")
                .isEmpty();
    }

    synchronized String summary() {
        return what + ": " + succeeded + " succeeded, " + failures.size() + " attempts failed, gaps "
                + gaps.stream().map(ElectionGaps::format).toList();
    }

    private static String format(Gap gap) {
        return gap.cause + " "
                + Optional.of(gap.to)
                        .filter(to -> to > 0)
                        .map(to -> TimeUnit.NANOSECONDS.toMillis(to - gap.from) + " ms")
                        .orElse("open");
    }

    private void pause(long nanos) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for " + what, e);
        }
    }
}
