package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** A connection that records the methods it calls, and has helpers for sending many requests. */
final class Calls implements AutoCloseable {
    /** Long enough for a scan of the largest store on a slow machine. */
    static final Duration TIMEOUT = Duration.ofHours(1);

    private final ApiClient client;
    private final Set<EtcdMethods> called;

    Calls(ApiClient client, Set<EtcdMethods> called) {
        this.client = client;
        this.called = called;
    }

    /** Returns a view of this connection that sends a token with each call. */
    Calls withToken(String token) {
        Metadata metadata = new Metadata();
        metadata.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        return new Calls(client.with(metadata), called);
    }

    Message call(EtcdMethods method, Message request) {
        return call(method, request, Message.class);
    }

    <R extends Message> R call(EtcdMethods method, Message request, Class<R> response) {
        called.add(method);
        return client.call(method, request, response);
    }

    /** Calls a method with an empty request. */
    <R extends Message> R call(EtcdMethods method, Class<R> response) {
        return call(method, method.request(), response);
    }

    /**
     * Calls a method whose request may take longer to apply than the member's request timeout, and waits until it has
     * been applied. The caller must check the effect.
     *
     * @return a remark for the table if the member reported a timeout, or else an empty string
     */
    String callLarge(EtcdMethods method, Message request) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        if (!timesOut(() -> call(method, request))) {
            return "";
        }
        while (timesOut(this::assertServing)) {
            assertThat(deadline - System.nanoTime())
                    .as("time left for applying the request")
                    .isPositive();
        }
        return "; applied after the client got a timeout";
    }

    private static boolean timesOut(Runnable call) {
        try {
            call.run();
            return false;
        } catch (StatusRuntimeException e) {
            assertThat(e).hasMessageContaining("etcdserver: request timed out");
            return true;
        }
    }

    /** Calls a method that must fail, and returns its status. */
    Status refusal(EtcdMethods method, Message request) {
        try {
            call(method, request);
        } catch (StatusRuntimeException e) {
            return e.getStatus();
        }
        throw new AssertionError(method.path() + " was not refused");
    }

    /**
     * The result of {@link #callUntilError}.
     *
     * @param error the first error, or OK
     */
    record Progress(long succeeded, Status error) {}

    /** Sends up to {@code count} requests, {@code concurrency} at a time, and stops after the first error. */
    Progress callUntilError(EtcdMethods method, int count, int concurrency, IntFunction<Message> requests) {
        called.add(method);
        Semaphore slots = new Semaphore(concurrency);
        AtomicLong succeeded = new AtomicLong();
        AtomicReference<Status> error = new AtomicReference<>(Status.OK);
        for (int i = 0; i < count && error.get().isOk(); i++) {
            slots.acquireUninterruptibly();
            client.callAsync(method, requests.apply(i)).whenComplete((response, failure) -> {
                if (failure == null) {
                    succeeded.incrementAndGet();
                } else {
                    error.compareAndSet(Status.OK, Status.fromThrowable(failure));
                }
                slots.release();
            });
        }
        slots.acquireUninterruptibly(concurrency);
        return new Progress(succeeded.get(), error.get());
    }

    /** Sends requests that must all succeed. */
    void callAll(EtcdMethods method, int count, int concurrency, IntFunction<Message> requests) {
        Progress progress = callUntilError(method, count, concurrency, requests);
        assertThat(progress.error())
                .as("%s after %d calls", method.path(), progress.succeeded())
                .isEqualTo(Status.OK);
    }

    ApiStream open(EtcdMethods method) {
        called.add(method);
        // Only Go's client gets a response for each watch above a limit.
        return (method == EtcdMethods.WATCH ? client.asGoClient() : client).open(method);
    }

    /** Opens a stream, and sends its only request. */
    ApiStream open(EtcdMethods method, Message request) {
        ApiStream stream = open(method);
        stream.send(request);
        stream.halfClose();
        return stream;
    }

    /** Passes each response of a server stream to {@code reader} without keeping it, and waits for the stream's end. */
    <R extends Message> void read(EtcdMethods method, Message request, Class<R> type, Consumer<R> reader) {
        called.add(method);
        CompletableFuture<Void> ended = new CompletableFuture<>();
        StreamObserver<Message> requests = client.open(method, new StreamObserver<>() {
            @Override
            public void onNext(Message response) {
                reader.accept(type.cast(response));
            }

            @Override
            public void onError(Throwable error) {
                ended.completeExceptionally(error);
            }

            @Override
            public void onCompleted() {
                ended.complete(null);
            }
        });
        requests.onNext(request);
        requests.onCompleted();
        ended.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    long count(RangeRequest.Builder range) {
        return call(EtcdMethods.KV_RANGE, range.setCountOnly(true).build(), RangeResponse.class)
                .getCount();
    }

    StatusResponse status() {
        return call(EtcdMethods.MAINTENANCE_STATUS, StatusResponse.class);
    }

    /** Checks that the member serves a write and a linearizable read. */
    void assertServing() {
        ByteString key = Scale.bytes("/probe");
        call(EtcdMethods.KV_PUT, PutRequest.newBuilder().setKey(key).build());
        assertThat(count(RangeRequest.newBuilder().setKey(key))).isOne();
    }

    @Override
    public void close() {
        client.close();
    }
}
