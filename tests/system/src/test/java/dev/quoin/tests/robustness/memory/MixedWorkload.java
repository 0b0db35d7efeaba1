package dev.quoin.tests.robustness.memory;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeRequest.SortOrder;
import dev.quoin.protocol.rpc.RangeRequest.SortTarget;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Ports;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** A heavy mixed workload in which each type of client has its own connection. */
final class MixedWorkload {
    private static final int LISTERS = 3;
    private static final int WATCHERS = 100;
    private static final int BURST = 2_000;
    private static final int LEASES = 200;
    private static final long PAUSE_NANOS = 500_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ByteString PREFIX = ByteString.copyFromUtf8("big/");
    private static final ByteString END = ByteString.copyFromUtf8("big0");

    private final Ports ports;
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final Map<String, LongAdder> answered = new ConcurrentSkipListMap<>();
    private final Map<String, LongAdder> refused = new ConcurrentSkipListMap<>();
    private final Map<String, LongAdder> errors = new ConcurrentSkipListMap<>();
    private final AtomicLong revision = new AtomicLong();
    private long compacted;

    MixedWorkload(Ports ports) {
        this.ports = ports;
    }

    void run(Duration time) {
        List<CompletableFuture<Void>> all = new ArrayList<>();
        try (ApiClient watching = new ApiClient(ports, TIMEOUT)) {
            List<ApiStream> watchers = watch(watching);
            all.add(begin(this::burst));
            all.add(begin(this::lease));
            all.add(begin(this::compact));
            all.add(begin(this::listInOrderOfAge));
            for (int i = 0; i < LISTERS; i++) {
                all.add(begin(this::list));
            }
            LockSupport.parkNanos(time.toNanos());
            stopped.set(true);
            all.forEach(CompletableFuture::join);
            watchers.forEach(ApiStream::close);
        }
    }

    private interface Task {
        void run(ApiClient client, Random random);
    }

    private CompletableFuture<Void> begin(Task task) {
        return CompletableFuture.runAsync(
                () -> {
                    Random random = new Random(7);
                    try (ApiClient client = ApiClient.withOwnEventLoop(ports, TIMEOUT)) {
                        while (!stopped.get()) {
                            task.run(client, random);
                        }
                    }
                },
                task1 -> Thread.ofPlatform().name("load").start(task1));
    }

    /** Sends thousands of puts, some of them large, without waiting between them. */
    private void burst(ApiClient client, Random random) {
        List<CompletableFuture<?>> puts = new ArrayList<>();
        for (int i = 0; i < BURST; i++) {
            byte[] value = new byte[i % 50 == 0 ? 200_000 : 512];
            random.nextBytes(value);
            ByteString key = ByteString.copyFromUtf8("burst/%05d".formatted(random.nextInt(BURST)));
            PutRequest put = PutRequest.newBuilder()
                    .setKey(key)
                    .setValue(ByteString.copyFrom(value))
                    .build();
            puts.add(send(client, "put", EtcdMethods.KV_PUT, put));
        }
        puts.forEach(CompletableFuture::join);
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    private void list(ApiClient client, Random random) {
        send(client, "list", EtcdMethods.KV_RANGE, everything().build()).join();
    }

    private void listInOrderOfAge(ApiClient client, Random random) {
        RangeRequest.Builder request =
                everything().setSortOrder(SortOrder.DESCEND).setSortTarget(SortTarget.MOD);
        send(client, "sorted list", EtcdMethods.KV_RANGE, request.build()).join();
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    private static RangeRequest.Builder everything() {
        return RangeRequest.newBuilder().setKey(PREFIX).setRangeEnd(END);
    }

    private void lease(ApiClient client, Random random) {
        long first = random.nextLong(1, Long.MAX_VALUE / 2);
        for (int i = 0; i < LEASES; i++) {
            LeaseGrantRequest grant =
                    LeaseGrantRequest.newBuilder().setID(first + i).setTTL(60).build();
            send(client, "grant", EtcdMethods.LEASE_GRANT, grant)
                    .thenCompose(granted -> put(client, granted))
                    .join();
        }
        for (int i = 0; i < LEASES; i++) {
            LeaseRevokeRequest revoke =
                    LeaseRevokeRequest.newBuilder().setID(first + i).build();
            send(client, "revoke", EtcdMethods.LEASE_REVOKE, revoke).join();
        }
    }

    private CompletableFuture<Boolean> put(ApiClient client, boolean granted) {
        if (!granted) {
            return CompletableFuture.completedFuture(false);
        }
        return send(
                client,
                "put",
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("leased"))
                        .build());
    }

    private void compact(ApiClient client, Random random) {
        LockSupport.parkNanos(10 * PAUSE_NANOS);
        long to = revision.get();
        if (compacted < to) {
            compacted = to;
            CompactionRequest request =
                    CompactionRequest.newBuilder().setRevision(to).build();
            send(client, "compact", EtcdMethods.KV_COMPACT, request).join();
        }
    }

    /** Opens watches whose events are never consumed. */
    private List<ApiStream> watch(ApiClient client) {
        List<ApiStream> streams = new ArrayList<>();
        for (int i = 0; i < WATCHERS; i++) {
            ApiStream stream = client.open(EtcdMethods.WATCH);
            stream.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("burst/"))
                            .setRangeEnd(ByteString.copyFromUtf8("burst0")))
                    .build());
            streams.add(stream);
        }
        return streams;
    }

    /**
     * Sends a request and counts its outcome. The future completes with true on success, and with false if the request
     * was refused or failed.
     */
    private CompletableFuture<Boolean> send(ApiClient client, String what, EtcdMethods method, Message request) {
        return client.callAsync(method, request).handle((response, error) -> {
            if (error == null) {
                if (response instanceof PutResponse put) {
                    revision.accumulateAndGet(put.getHeader().getRevision(), Math::max);
                }
                count(answered, what);
                return true;
            }
            Status status = Status.fromThrowable(error);
            boolean refusal = status.getCode() == Status.Code.RESOURCE_EXHAUSTED;
            count(refusal ? refused : errors, refusal ? what : what + ": " + status);
            return false;
        });
    }

    private static void count(Map<String, LongAdder> in, String what) {
        in.computeIfAbsent(what, first -> new LongAdder()).increment();
    }

    /** Returns counts of the errors other than RESOURCE_EXHAUSTED. */
    Map<String, LongAdder> errors() {
        return new TreeMap<>(errors);
    }

    long listed() {
        return answered.getOrDefault("list", new LongAdder()).sum();
    }

    String report() {
        return "answered " + answered + ", refused " + refused + ", errors " + errors;
    }
}
