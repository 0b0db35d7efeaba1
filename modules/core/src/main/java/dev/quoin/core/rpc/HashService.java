package dev.quoin.core.rpc;

import com.google.protobuf.MessageLite;
import dev.quoin.api.transport.Call;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.read.Readers;
import dev.quoin.core.response.CallQueue;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.HashCache;
import dev.quoin.core.store.KeyHash;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.HashRequest;
import dev.quoin.protocol.rpc.HashResponse;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The methods of the Maintenance service that hash all keys, on a dedicated thread. */
public final class HashService {
    private final Store store;
    private final ResponseHeaders headers;
    private final Readers readers;
    private final CallQueue queue;
    private final HashCache hashes;
    private final FullScanTimes times;

    public HashService(
            LocalState state, Readers readers, HashCache hashes, FullScanTimes times, CallQueue.Limits limits) {
        this.queue = new CallQueue(limits, 1, readers::offer);
        this.store = state.store();
        this.headers = state.headers();
        this.readers = readers;
        this.hashes = hashes;
        this.times = times;
    }

    public void register(ApiMethods methods) {
        methods.unary(EtcdMethods.MAINTENANCE_HASH, this::hash);
        methods.unary(EtcdMethods.MAINTENANCE_HASH_KV, this::hashKv);
    }

    /** Runs on a reader thread, because it scans the whole store. */
    private void hashKv(Call call, Caller caller, ByteBuffer message) {
        HashKVRequest request = Decoding.parse(() -> HashKVRequest.parseFrom(message));
        onReader(call, view -> hashKv(view, request.getRevision(), unwanted(call)));
    }

    private HashKVResponse hashKv(StoreView view, long revision, BooleanSupplier stop) {
        KeyHash.Result hash = times.revisionHash(() -> hashes.of(view, revision, stop));
        return HashKVResponse.newBuilder()
                .setHeader(headers.message(view.revision()))
                .setHash(hash.hash())
                .setCompactRevision(hash.compacted())
                .setHashRevision(hash.revision())
                .build();
    }

    /** Hashes only the keys, because no other part of a backend is comparable between backend types. */
    private void hash(Call call, Caller caller, ByteBuffer message) {
        Decoding.parse(() -> HashRequest.parseFrom(message));
        onReader(
                call,
                view -> HashResponse.newBuilder()
                        .setHeader(headers.message(view.revision()))
                        .setHash(times.hash(() -> KeyHash.of(view, 0, unwanted(call)))
                                .hash())
                        .build());
    }

    private BooleanSupplier unwanted(Call call) {
        return () -> call.isCancelled() || readers.isClosing();
    }

    private void onReader(Call call, Function<StoreView, MessageLite> reply) {
        queue.submit(call, 0, () -> {
            try (StoreView view = store.openView()) {
                CallResponses.send(call, reply.apply(view));
            } catch (KeyHash.Interrupted e) {
                CallResponses.fail(call, EtcdError.STOPPED);
            }
        });
    }
}
