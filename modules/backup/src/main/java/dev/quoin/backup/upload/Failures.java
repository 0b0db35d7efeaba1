package dev.quoin.backup.upload;

import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import java.io.IOException;
import java.time.Duration;
import java.util.ServiceConfigurationError;
import java.util.function.BooleanSupplier;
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
            consecutive++;
            total.increment();
            if (!stopping.getAsBoolean() && clock.nanoTime() - logged >= LOG_INTERVAL) {
                logged = clock.nanoTime();
                LOG.atWarn()
                        .addKeyValue("task", task)
                        .addKeyValue(
                                "error",
                                e.getClass() == IOException.class ? String.valueOf(e.getMessage()) : e.toString())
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
        }
    }

    /** Returns a delay that starts at 1 s and doubles with each consecutive failure. */
    long backoffNanos(Duration max) {
        return Math.min(max.toNanos(), Duration.ofSeconds(1).toNanos() << Math.clamp(consecutive - 1, 0, 20));
    }
}
