package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.http2.BlockingCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compacts as kube-apiserver does: after each interval, to the revision at the start of that interval. */
final class PeriodicCompaction implements AutoCloseable {
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final GrpcConnection connection;
    private final Thread thread;
    private volatile @Nullable IOException failure;

    /** Starts the first interval. Takes ownership of the connection. */
    PeriodicCompaction(GrpcConnection connection, Duration interval) {
        this.connection = connection;
        thread = Thread.ofPlatform().name("compaction").daemon().start(() -> run(connection, interval));
    }

    private void run(GrpcConnection member, Duration interval) {
        try {
            long compacted = 0;
            for (long due = System.nanoTime() + interval.toNanos(); ; due += interval.toNanos()) {
                long revision = revision(member);
                Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
                if (revision > compacted) {
                    compact(member, revision);
                    compacted = revision;
                }
            }
        } catch (IOException e) {
            failure = e;
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Repeats a compaction that an overloaded member refuses, so that all servers keep the same history. */
    private static void compact(GrpcConnection member, long revision) throws IOException, InterruptedException {
        CompactionRequest request =
                CompactionRequest.newBuilder().setRevision(revision).build();
        while (true) {
            try {
                BlockingCall.make(member, EtcdMethods.KV_COMPACT, request);
                return;
            } catch (IOException e) {
                if (!String.valueOf(e.getMessage()).contains(EtcdError.REQUEST_TOO_MANY_REQUESTS.text())) {
                    throw e;
                }
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    /** Returns a member's current revision. */
    static long revision(GrpcConnection member) throws IOException, InterruptedException {
        return StatusResponse.parseFrom(
                        BlockingCall.make(member, EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance()))
                .getHeader()
                .getRevision();
    }

    /** Throws if a compaction has failed. */
    void check() throws IOException {
        if (failure != null) {
            throw new IOException(
                    "a compaction failed: " + Objects.requireNonNull(failure).getMessage(), failure);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        connection.close();
    }
}
