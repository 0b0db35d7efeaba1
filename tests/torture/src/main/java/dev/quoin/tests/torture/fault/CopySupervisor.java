package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Restarts a copy of a member after each exit, as a service manager does. Only the nemesis thread calls its methods.
 * Between {@link #start} and {@link #stop}, only the supervisor's own thread starts and kills the copy.
 */
final class CopySupervisor {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** A shorter delay would let the starts of the copy take the CPU from the members. */
    private static final Duration RESTART_DELAY = Duration.ofSeconds(3);

    private final Member copy;
    private final Journal journal;
    private CompletableFuture<?> supervising = CompletableFuture.completedFuture(true);
    private volatile boolean stopped;
    private volatile boolean refused;

    CopySupervisor(Member copy, Journal journal) {
        this.copy = copy;
        this.journal = journal;
    }

    void start() {
        journal.event("  the copy on " + copy + " starts");
        copy.start();
        supervising = journal.fork("supervise " + copy, this::supervise);
    }

    /** Returns true if a process of the copy has exited because its data is stale. */
    boolean hasSeenRefusal() {
        return refused;
    }

    /** Ends the restarts. The caller must kill the last process. */
    void stop() {
        stopped = true;
        supervising.join();
    }

    private void supervise() {
        while (!stopped) {
            if (copy.hasExited()) {
                if (copy.hasExitedAsStale()) {
                    journal.count("exits of refused copies", 1);
                    refused = true;
                }
                copy.kill();
                journal.sleep(RESTART_DELAY);
                copy.start();
            }
            journal.sleep(POLL_INTERVAL);
        }
    }
}
