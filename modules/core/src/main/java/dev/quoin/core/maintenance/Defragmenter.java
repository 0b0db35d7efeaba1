package dev.quoin.core.maintenance;

import com.google.protobuf.MessageLite;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.response.CallResponses;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reclaims the disk space of deleted data while reads and writes continue. Callers get a response when the run is done.
 * All calls that arrive during a run share the next run, so at most one run is queued.
 */
public final class Defragmenter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Defragmenter.class);
    private static final int INBOX = 2;
    private static final long HASH_POLL_NANOS = 10_000_000;

    private final StorageBackend backend;
    private final BooleanSupplier isHashing;
    private final Agent worker;
    private final Clock clock;
    private final Meters.Histogram durations;
    private final Meters.Gauge inFlight;
    private List<Consumer<@Nullable StorageException>> waiting = new ArrayList<>();

    /**
     * Starts the thread.
     *
     * @param isHashing true while the member hashes its store. A run waits for that, because the hash of a compaction
     *     reads a view from before it, which keeps every compacted version on disk.
     */
    public Defragmenter(Host host, StorageBackend backend, BooleanSupplier isHashing) {
        this.isHashing = isHashing;
        this.backend = backend;
        this.clock = host.clock();
        this.durations = host.meters()
                .histogram(
                        "etcd_disk_backend_defrag_duration_seconds",
                        "The latency distribution of backend defragmentation.",
                        Meters.exponential(0.1, 2, 13));
        this.inFlight = host.meters()
                .gauge(
                        "etcd_disk_defrag_inflight",
                        "Whether or not defrag is active on the member. 1 means active, 0 means not.");
        this.worker = host.startAgent("defragment", INBOX, () -> {});
    }

    /** Responds once the space is reclaimed, or fails the call with the reason. */
    public void defragment(Call call, Supplier<MessageLite> response) {
        boolean first = await(failure -> {
            if (failure == null) {
                CallResponses.send(call, response.get());
            } else {
                call.fail(StatusCode.UNKNOWN, String.valueOf(failure.getMessage()));
            }
        });
        if (first && !worker.offer(this::runOnce)) {
            // The inbox always has space for the one queued run, unless the node is stopping.
            call.fail(StatusCode.UNAVAILABLE, "etcdserver: server stopped");
        }
    }

    /** Registers a caller for the next run, and returns true if it is the first. */
    private synchronized boolean await(Consumer<@Nullable StorageException> reply) {
        waiting.add(reply);
        return waiting.size() == 1;
    }

    private synchronized List<Consumer<@Nullable StorageException>> take() {
        List<Consumer<@Nullable StorageException>> served = waiting;
        waiting = new ArrayList<>();
        return served;
    }

    private void runOnce() {
        if (isHashing.getAsBoolean()) {
            worker.schedule(HASH_POLL_NANOS, this::runOnce);
            return;
        }
        List<Consumer<@Nullable StorageException>> served = take();
        StorageException failure = reclaim();
        served.forEach(reply -> reply.accept(failure));
    }

    /** Defragments the backend. Returns the exception if the disk is too full for that, otherwise null. */
    private @Nullable StorageException reclaim() {
        long before = backend.stats().diskBytes();
        LOG.info("starting defragmentation");
        long begun = clock.nanoTime();
        inFlight.set(1);
        try {
            backend.reclaim();
            LOG.atInfo()
                    .addKeyValue("current-db-size-bytes-before", before)
                    .addKeyValue("current-db-size-bytes", backend.stats().diskBytes())
                    .log("finished defragmentation");
            return null;
        } catch (UnsupportedOperationException e) {
            LOG.info("nothing to defragment: the backend cannot return disk space on request");
            return null;
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.FULL) {
                throw e;
            }
            LOG.atWarn().addKeyValue("error", e.getMessage()).log("failed to defragment");
            return e;
        } finally {
            inFlight.set(0);
            durations.observeNanos(clock.nanoTime() - begun);
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
