package dev.quoin.tests.robustness.abuse;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.tests.harness.ApiClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Well-behaved clients that each repeat puts and gets on one connection. */
final class NormalClients implements AutoCloseable {
    private static final long PAUSE_NANOS = 2_000_000;
    private static final ByteString VALUE = ByteString.copyFrom(new byte[256]);

    private final List<ApiClient> clients;
    private final List<CompletableFuture<Void>> running = new ArrayList<>();
    private final Object lock = new Object();
    private long[] nanos = new long[1024];
    private int count;
    private volatile boolean stopped;

    NormalClients(List<ApiClient> clients) {
        this.clients = clients;
        for (int i = 0; i < clients.size(); i++) {
            ApiClient client = clients.get(i);
            ByteString key = ByteString.copyFromUtf8("neighbour/" + i);
            CompletableFuture<Void> done = new CompletableFuture<>();
            running.add(done);
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    work(client, key);
                    done.complete(null);
                } catch (RuntimeException e) {
                    done.completeExceptionally(e);
                }
            });
        }
    }

    private void work(ApiClient client, ByteString key) {
        Message put = PutRequest.newBuilder().setKey(key).setValue(VALUE).build();
        Message get = RangeRequest.newBuilder().setKey(key).build();
        while (!stopped) {
            timed(client, EtcdMethods.KV_PUT, put);
            timed(client, EtcdMethods.KV_RANGE, get);
        }
    }

    private void timed(ApiClient client, EtcdMethods method, Message request) {
        long start = System.nanoTime();
        client.call(method, request, Message.class);
        long took = System.nanoTime() - start;
        synchronized (lock) {
            if (count == nanos.length) {
                nanos = Arrays.copyOf(nanos, count * 2);
            }
            nanos[count++] = took;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    /** Measures for the given duration and returns the p99 latency in milliseconds. */
    double p99Millis(Duration time) {
        synchronized (lock) {
            count = 0;
        }
        LockSupport.parkNanos(time.toNanos());
        synchronized (lock) {
            long[] sorted = Arrays.copyOf(nanos, count);
            Arrays.sort(sorted);
            return count == 0 ? Double.POSITIVE_INFINITY : sorted[count * 99 / 100] / 1e6;
        }
    }

    /** Stops the clients, and throws if any of their requests failed. */
    void finish() {
        stopped = true;
        running.forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        stopped = true;
        clients.forEach(ApiClient::close);
    }
}
