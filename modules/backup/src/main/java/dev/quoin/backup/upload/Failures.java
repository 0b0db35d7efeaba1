package dev.quoin.backup.upload;

import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs calls to the archive so that a failure never stops the member, and logs at most once per minute. */
final class Failures {
    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);
    private static final long LOG_INTERVAL = Duration.ofMinutes(1).toNanos();

    private final String task;
    private final Clock clock;
    private final Meters.Counter total;
    private final BooleanSupplier stopping;
    private int consecutive;
    private long logged;
    private long failingSince;

    /** Null unless the last 2 attempts have failed. */
    private volatile @Nullable Streak streak;

    private record Streak(long sinceNanos, String error) {}

    /** Creates an instance for the use of one thread. */
    Failures(String task, Host host, BooleanSupplier stopping) {
        this.task = task;
        this.clock = host.clock();
        this.stopping = stopping;
        this.logged = clock.nanoTime() - LOG_INTERVAL;
        this.total = host.meters()
                .counter(
                        "quoin_backup_failures_total",
                        "The number of failed backup operations.",
                        new Label("task", task));
    }

    /** An operation on the archive. */
    interface Operation {
        void run() throws IOException;
    }

    /** Runs an operation, and returns false if it failed. */
    boolean attempt(Operation operation) {
        try {
            operation.run();
            return true;
        } catch (IOException | RuntimeException | LinkageError | ServiceConfigurationError e) {
            String error = e.getClass() == IOException.class ? String.valueOf(e.getMessage()) : e.toString();
            if (consecutive++ == 0) {
                failingSince = clock.nanoTime();
            } else {
                streak = new Streak(failingSince, error);
            }
            total.increment();
            if (!stopping.getAsBoolean() && clock.nanoTime() - logged >= LOG_INTERVAL) {
                logged = clock.nanoTime();
                LOG.atWarn()
                        .addKeyValue("task", task)
                        .addKeyValue("error", error)
                        .log("backup failed; will retry");
            }
            return false;
        }
    }

    /** Records that the task works again. */
    void succeeded() {
        if (consecutive > 0) {
            LOG.atInfo()
                    .addKeyValue("task", task)
                    .addKeyValue("failures", consecutive)
                    .log("backup recovered");
            consecutive = 0;
            streak = null;
        }
    }

    /** Returns the fault if the task has failed again after a failure. Thread-safe. */
    Optional<BackupFault> fault(BackupFault.Kind kind) {
        return Optional.ofNullable(streak)
                .map(last -> new BackupFault(kind, Duration.ofNanos(clock.nanoTime() - last.sinceNanos), last.error));
    }

    /** Returns a delay that starts at 1 s and doubles with each consecutive failure. */
    long backoffNanos(Duration max) {
        return Math.min(max.toNanos(), Duration.ofSeconds(1).toNanos() << Math.clamp(consecutive - 1, 0, 20));
    }
}
