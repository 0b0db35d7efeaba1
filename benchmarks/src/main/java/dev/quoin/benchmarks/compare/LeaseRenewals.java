package dev.quoin.benchmarks.compare;

import com.google.protobuf.ByteString;
import dev.quoin.benchmarks.http2.BlockingCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.load.Frames;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.LeaseStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;

/** Renews a server's existing leases after each third of their TTL, so that all servers keep the same keys. */
final class LeaseRenewals implements AutoCloseable {
    private static final int LEASES_PER_CALL = 500;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final GrpcConnection connection;
    private final ScheduledExecutorService timer =
            new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());

    /** Starts the renewals, and takes ownership of the connection. */
    LeaseRenewals(GrpcConnection connection) throws IOException, InterruptedException {
        this.connection = connection;
        ByteString leases =
                BlockingCall.make(connection, EtcdMethods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance());
        LeaseLeasesResponse.parseFrom(leases).getLeasesList().stream()
                .map(LeaseStatus::getID)
                .gather(Gatherers.windowFixed(LEASES_PER_CALL))
                .forEach(ids -> schedule(ids, Duration.ZERO));
    }

    private void schedule(List<Long> ids, Duration delay) {
        var _ = timer.schedule(() -> renew(ids), delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void renew(List<Long> ids) {
        byte[] requests = Frames.of(ids.stream()
                .map(id -> LeaseKeepAliveRequest.newBuilder().setID(id).build())
                .toList());
        try {
            Map<Long, List<Long>> byTtl = new HashMap<>();
            for (ByteString response : BlockingCall.stream(connection, EtcdMethods.LEASE_KEEP_ALIVE, requests)) {
                LeaseKeepAliveResponse lease = LeaseKeepAliveResponse.parseFrom(response);
                if (lease.getTTL() > 0) {
                    byTtl.computeIfAbsent(lease.getTTL(), _ -> new ArrayList<>())
                            .add(lease.getID());
                }
            }
            byTtl.forEach(
                    (ttl, group) -> schedule(group, Duration.ofSeconds(ttl).dividedBy(3)));
        } catch (IOException e) {
            // The cause can be an election. The measured requests report a lasting failure.
            schedule(ids, RETRY_PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        connection.close();
    }
}
