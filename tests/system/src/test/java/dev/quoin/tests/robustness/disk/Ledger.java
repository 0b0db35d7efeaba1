package dev.quoin.tests.robustness.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.ApiClient;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Puts distinct keys concurrently and deletes them again. Tracks which keys must exist. If a request fails, its key is
 * tracked as one that may or may not exist. Each value is incompressible and is derived from its key.
 */
final class Ledger {
    private static final int IN_FLIGHT = 8;
    private static final int PAGE = 200;

    private final int valueBytes;
    private final Set<Integer> present = ConcurrentHashMap.newKeySet();
    private final Set<Integer> open = ConcurrentHashMap.newKeySet();
    private int next;

    Ledger(int valueBytes) {
        this.valueBytes = valueBytes;
    }

    /** Puts keys until a put fails, and returns its error. */
    Throwable putUntilRefused(ApiClient client, int max) {
        Throwable refusal = put(client, max);
        if (refusal == null) {
            throw new AssertionError(max + " puts succeeded, but one should have failed");
        }
        return refusal;
    }

    /** Puts up to {@code count} keys and returns the first error, or null. */
    @Nullable
    Throwable put(ApiClient client, int count) {
        Semaphore free = new Semaphore(IN_FLIGHT);
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        for (int i = 0; i < count && failure.get() == null; i++) {
            free.acquireUninterruptibly();
            int number = next++;
            open.add(number);
            PutRequest put = PutRequest.newBuilder()
                    .setKey(key(number))
                    .setValue(value(number))
                    .build();
            client.callAsync(EtcdMethods.KV_PUT, put).whenComplete((response, error) -> {
                if (error == null) {
                    present.add(number);
                    open.remove(number);
                } else {
                    failure.compareAndSet(null, error);
                }
                free.release();
            });
        }
        free.acquireUninterruptibly(IN_FLIGHT);
        return failure.get();
    }

    /** Deletes {@code count} keys, each with its own request. */
    void delete(ApiClient client, int count) {
        try (ExecutorService threads = Executors.newFixedThreadPool(IN_FLIGHT)) {
            present.stream()
                    .sorted()
                    .limit(count)
                    .map(number -> CompletableFuture.runAsync(() -> deleteOne(client, number), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private void deleteOne(ApiClient client, int number) {
        present.remove(number);
        open.add(number);
        DeleteRangeResponse deleted = client.call(
                EtcdMethods.KV_DELETE_RANGE,
                DeleteRangeRequest.newBuilder().setKey(key(number)).build(),
                DeleteRangeResponse.class);
        assertThat(deleted.getDeleted()).as("deleted of key " + number).isEqualTo(1);
        open.remove(number);
    }

    /** Deletes all keys and compacts periodically. */
    void empty(ApiClient client) {
        while (!present.isEmpty()) {
            delete(client, PAGE);
            compact(client);
        }
        DeleteRangeResponse others = client.call(
                EtcdMethods.KV_DELETE_RANGE,
                DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("fill/"))
                        .setRangeEnd(ByteString.copyFromUtf8("fill0"))
                        .build(),
                DeleteRangeResponse.class);
        open.clear();
        if (others.getDeleted() > 0) {
            compact(client);
        }
    }

    static void compact(ApiClient client) {
        long revision = client.call(
                        EtcdMethods.KV_RANGE,
                        RangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("none"))
                                .build(),
                        RangeResponse.class)
                .getHeader()
                .getRevision();
        client.call(
                EtcdMethods.KV_COMPACT,
                CompactionRequest.newBuilder().setRevision(revision).build(),
                Message.class);
    }

    /** Verifies that every acknowledged key has its value and that no unexpected key exists. */
    void check(ApiClient client) {
        Set<Integer> found = new HashSet<>();
        ByteString from = ByteString.copyFromUtf8("fill/");
        while (true) {
            RangeResponse page = client.call(
                    EtcdMethods.KV_RANGE,
                    RangeRequest.newBuilder()
                            .setKey(from)
                            .setRangeEnd(ByteString.copyFromUtf8("fill0"))
                            .setLimit(PAGE)
                            .build(),
                    RangeResponse.class);
            for (KeyValue kv : page.getKvsList()) {
                int number = Integer.parseInt(kv.getKey().substring(5).toStringUtf8());
                assertThat(kv.getValue()).as("value of key " + number).isEqualTo(value(number));
                found.add(number);
            }
            if (!page.getMore()) {
                break;
            }
            from = page.getKvs(page.getKvsCount() - 1).getKey().concat(ByteString.copyFrom(new byte[1]));
        }
        // AssertJ's containsAll would take quadratic time.
        assertThat(present.stream().filter(number -> !found.contains(number)))
                .as("missing acknowledged keys")
                .isEmpty();
        found.removeAll(present);
        assertThat(open).as("unacknowledged keys").containsAll(found);
    }

    /** Returns the number of keys that must exist. */
    int size() {
        return present.size();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("fill/%08d".formatted(number));
    }

    private ByteString value(int number) {
        byte[] bytes = new byte[valueBytes];
        new SplittableRandom(number).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
