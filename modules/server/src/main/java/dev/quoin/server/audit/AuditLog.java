package dev.quoin.server.audit;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.audit.AuditRecord;
import dev.quoin.server.config.AuditOptions;
import dev.quoin.server.log.RotationOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jctools.queues.MpscArrayQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes audit records in batches on a dedicated thread. Records are dropped and counted if the queue is full or a
 * write fails. The next successful write reports the count.
 */
public final class AuditLog implements AuditHook, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final int MAX_WAITING = 1 << 14;
    private static final int INBOX = 16;
    private static final long GATHER_NANOS = 20_000_000;
    private static final long RETRY_NANOS = 1_000_000_000;
    private static final long WARNING_INTERVAL_NANOS = 60_000_000_000L;

    private final Policy policy;
    private final AuditOutput output;
    private final AuditLines lines;
    private final Agent writer;
    private final Clock clock;
    private final AtomicLong warnedAt;
    private final MpscArrayQueue<AuditRecord> waiting = new MpscArrayQueue<>(MAX_WAITING);
    private final AtomicBoolean called = new AtomicBoolean();
    private final LongAdder written = new LongAdder();
    private final LongAdder dropped = new LongAdder();
    private long droppedTold;
    private boolean failing;
    private boolean retrying;

    AuditLog(Host host, Policy policy, AuditOutput output) {
        this.policy = policy;
        this.output = output;
        this.clock = host.clock();
        this.warnedAt = new AtomicLong(clock.nanoTime() - WARNING_INTERVAL_NANOS);
        this.lines = new AuditLines(host.clock());
        this.writer = host.startAgent("audit", INBOX, () -> {});
        host.meters().counter("quoin_audit_records_total", "Client calls written to the audit log.", written::sum);
        host.meters()
                .counter(
                        "quoin_audit_dropped_total",
                        "Client calls dropped from the audit log because writing failed or was too slow.",
                        dropped::sum);
    }

    /**
     * Opens the audit log.
     *
     * @throws dev.quoin.api.config.ConfigException if the policy is invalid or the file is not writable
     */
    public static AuditLog open(Host host, AuditOptions options) {
        Policy policy = policy(options);
        return new AuditLog(host, policy, AuditOutput.open(options.target(), rotation(options)));
    }

    /**
     * Validates the options without opening the log.
     *
     * @throws dev.quoin.api.config.ConfigException if the policy is invalid
     */
    public static void check(AuditOptions options) {
        policy(options);
        rotation(options);
    }

    private static Policy policy(AuditOptions options) {
        String file = options.policy();
        return file == null ? Policy.ALL : PolicyFile.read(Path.of(file));
    }

    private static RotationOptions rotation(AuditOptions options) {
        return RotationOptions.parse("--" + AuditOptions.ROTATION, options.rotation());
    }

    @Override
    public void onAudit(AuditRecord record) {
        if (!policy.picks(record)) {
            return;
        }
        if (!waiting.offer(record)) {
            dropped.increment();
            warnOfFullQueue();
        }
        if (!called.get() && called.compareAndSet(false, true)) {
            writer.schedule(GATHER_NANOS, this::write);
        }
    }

    /** Runs on the caller's thread, because the writer may be blocked indefinitely. */
    private void warnOfFullQueue() {
        long now = clock.nanoTime();
        long last = warnedAt.get();
        if (now - last >= WARNING_INTERVAL_NANOS && warnedAt.compareAndSet(last, now)) {
            LOG.warn("the audit log is too slow; dropping records because {} are waiting to be written", MAX_WAITING);
        }
    }

    private void write() {
        // Clear the flag before draining, so that a record added later schedules another write.
        called.set(false);
        do {
            writeSome();
        } while (!waiting.isEmpty());
        if (dropped.sum() > droppedTold && !retrying) {
            retrying = true;
            writer.schedule(RETRY_NANOS, () -> {
                retrying = false;
                write();
            });
        }
    }

    private void writeSome() {
        lines.clear();
        long lost = dropped.sum();
        if (lost > droppedTold) {
            lines.dropped(lost - droppedTold);
        }
        int count = 0;
        try {
            for (AuditRecord next; !lines.isFull() && (next = waiting.poll()) != null; ) {
                count++;
                lines.add(next);
            }
            if (!lines.isEmpty()) {
                output.write(lines.bytes());
            }
            droppedTold = lost;
            written.add(count);
            tellWhetherItFails(null);
        } catch (IOException | RuntimeException e) {
            dropped.add(count);
            tellWhetherItFails(e);
        }
    }

    private void tellWhetherItFails(@Nullable Exception error) {
        if (error != null && !failing) {
            LOG.warn("cannot write the audit log; dropping records until writes succeed: {}", error.toString());
        } else if (error == null && failing) {
            LOG.info("resumed writing the audit log");
        }
        failing = error != null;
    }

    /** Writes the queued records and closes the output. */
    @Override
    public void close() {
        writer.close();
        write();
        output.close();
    }
}
