package dev.quoin.ctl.client;

import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Keeps a lease alive. Renews it after a third of its TTL, and switches to another member on failure. */
public final class KeepAlive {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Client client;
    private final LeaseKeepAliveRequest request;
    private long end;

    public KeepAlive(Client client, long lease) {
        this.client = client;
        this.request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    }

    /** Renews a lease once. */
    public static LeaseKeepAliveResponse once(Client client, long lease, Deadline limit) throws RpcException {
        LeaseKeepAliveRequest request =
                LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        client.dial(limit);
        try (Duplex<LeaseKeepAliveResponse> stream =
                client.duplex(EtcdMethods.LEASE_KEEP_ALIVE, LeaseKeepAliveResponse.class)) {
            stream.send(request);
            LeaseKeepAliveResponse response = stream.next(Duration.ofNanos(Math.max(1, limit.nanosLeft())));
            if (response == null) {
                throw RpcException.of(Status.DEADLINE_EXCEEDED);
            }
            if (response.getTTL() <= 0) {
                throw RpcException.of(Status.NOT_FOUND.withDescription(EtcdError.LEASE_NOT_FOUND.text()));
            }
            return response;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RpcException.of(Status.CANCELLED);
        }
    }

    /** Renews the lease until it no longer exists, no response arrives for a full TTL, or the thread is interrupted. */
    public void run(Consumer<LeaseKeepAliveResponse> onResponse) throws RpcException {
        // The initial deadline applies until the first response provides the TTL.
        Deadline first = Deadline.in(client.config().dialTimeout().plusSeconds(1));
        client.dial(first);
        end = System.nanoTime() + first.nanosLeft();
        try {
            while (!isOver()) {
                if (renewUntilFailure(onResponse)) {
                    return;
                }
                TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isOver() {
        return System.nanoTime() - end >= 0;
    }

    /** Renews the lease on one stream. Returns false if the stream failed, or true if renewal is finished. */
    private boolean renewUntilFailure(Consumer<LeaseKeepAliveResponse> onResponse) throws InterruptedException {
        try (Duplex<LeaseKeepAliveResponse> stream =
                client.duplex(EtcdMethods.LEASE_KEEP_ALIVE, LeaseKeepAliveResponse.class)) {
            stream.send(request);
            while (!isOver()) {
                LeaseKeepAliveResponse response = stream.next(PAUSE);
                if (response == null) {
                    continue;
                }
                if (response.getTTL() <= 0) {
                    return true;
                }
                long ttlNanos = TimeUnit.SECONDS.toNanos(response.getTTL());
                end = System.nanoTime() + ttlNanos;
                onResponse.accept(response);
                TimeUnit.NANOSECONDS.sleep(ttlNanos / 3);
                stream.send(request);
            }
        } catch (RpcException e) {
            return false;
        }
        return true;
    }
}
