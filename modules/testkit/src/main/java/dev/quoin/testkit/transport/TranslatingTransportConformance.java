package dev.quoin.testkit.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The conformance kit for transports that translate another protocol, such as that of Redis, into calls of the etcd
 * API. Supply the provider, and the client side of two commands. The kit's API has only {@code KV.Put} and
 * {@code KV.Range} of one key, so choose commands that need no other method. Keys and values are ASCII letters.
 */
public abstract class TranslatingTransportConformance extends ListenerConformance implements TlsCallCases {
    /** Constructor for subclasses. */
    protected TranslatingTransportConformance() {}

    /** Stores a value over a new connection. Returns true if the server reported success. */
    protected abstract boolean put(Socket connection, String key, String value) throws IOException;

    /** Reads a value over a new connection. Returns null if the key does not exist. */
    protected abstract @Nullable String get(Socket connection, String key) throws IOException;

    @Override
    public final boolean attemptPut(InetSocketAddress address) {
        return attemptPut(address, "value");
    }

    private boolean attemptPut(InetSocketAddress address, String value) {
        try (Socket connection = listenerHarness().connect(address)) {
            return put(connection, "key", value);
        } catch (IOException e) {
            return false;
        }
    }

    private InetSocketAddress startWith(TestApi api) {
        return listenerHarness().open(api, ANY_PORT).start().getFirst();
    }

    @Test
    @Rule("Writes and reads go to the API, and values arrive unchanged.")
    void storesValuesThroughTheApi() throws Exception {
        KeyValueApi store = new KeyValueApi();
        InetSocketAddress writer = startWith(store.api);
        InetSocketAddress reader = startWith(store.api);
        assertThat(get(listenerHarness().connect(reader), "key")).isNull();
        for (String value : List.of("small", "large".repeat(100_000))) {
            assertThat(put(listenerHarness().connect(writer), "key", value)).isTrue();
            assertThat(get(listenerHarness().connect(reader), "key")).isEqualTo(value);
        }
        assertThat(store.writers).containsExactly("", "");
    }

    @Test
    @Rule("A write is acknowledged only after its call has succeeded.")
    void failedCallIsNotAcknowledged() {
        UnaryHandler refusing =
                (call, request) -> call.fail(StatusCode.PERMISSION_DENIED, "etcdserver: permission denied");
        UnaryHandler throwing = (call, request) -> {
            throw new IllegalStateException("the kit throws this on purpose");
        };
        for (UnaryHandler handler : List.of(refusing, throwing)) {
            assertThat(attemptPut(startWith(new KeyValueApi().api.unary(KeyValueApi.PUT, handler))))
                    .isFalse();
        }
    }

    @Test
    @Rule("A request above maxMessageBytes is rejected, and bad input affects only its own connection.")
    void badInputAffectsOnlyItsConnection() throws Exception {
        KeyValueApi store = new KeyValueApi();
        InetSocketAddress address = startWith(store.api);
        assertThat(attemptPut(address, "x".repeat(TransportHarness.LIMITS.maxMessageBytes() + 1)))
                .isFalse();
        for (int size : List.of(0, 1, 100, 1000)) {
            listenerHarness().connect(address).getOutputStream().write(Cases.someBytes(size));
        }
        assertThat(attemptPut(address)).isTrue();
        assertThat(store.writers).hasSize(1);
    }

    @Test
    @Rule("A waiting call delays no other connection, and stop lets it finish within the grace period.")
    void stopLetsWaitingCallFinish() throws Exception {
        CompletableFuture<Call> seen = new CompletableFuture<>();
        ClientTransport transport = listenerHarness().open(holdingPuts(seen), ANY_PORT);
        InetSocketAddress address = transport.start().getFirst();
        CompletableFuture<Boolean> written =
                CompletableFuture.supplyAsync(() -> attemptPut(address), Thread::startVirtualThread);
        Call waiting = Cases.await(seen);
        try (Socket other = listenerHarness().connect(address)) {
            assertThat(get(other, "key")).isNull();
        }
        CompletableFuture<Void> stopped =
                CompletableFuture.runAsync(() -> transport.stop(Duration.ofMinutes(1)), Thread::startVirtualThread);
        assertThatThrownBy(
                        () -> {
                            while (!stopped.isDone()) {
                                new Socket(address.getAddress(), address.getPort()).close();
                            }
                        },
                        "new connections are refused while the call waits")
                .isInstanceOf(IOException.class);
        waiting.complete(ByteBuffer.allocate(0));
        assertThat(Cases.await(written)).isTrue();
        Cases.await(stopped);
    }

    @Test
    @Rule("stop ends the calls that outlast the grace period.")
    void stopEndsCallAfterGracePeriod() throws Exception {
        CompletableFuture<Call> seen = new CompletableFuture<>();
        ClientTransport transport = listenerHarness().open(holdingPuts(seen), ANY_PORT);
        InetSocketAddress address = transport.start().getFirst();
        CompletableFuture<Boolean> written =
                CompletableFuture.supplyAsync(() -> attemptPut(address), Thread::startVirtualThread);
        Cases.await(seen);
        transport.stop(Duration.ofMillis(100));
        assertThat(written.get(20, TimeUnit.SECONDS)).isFalse();
    }

    private static TestApi holdingPuts(CompletableFuture<Call> seen) {
        return new KeyValueApi().api.unary(KeyValueApi.PUT, (call, request) -> seen.complete(call));
    }
}
