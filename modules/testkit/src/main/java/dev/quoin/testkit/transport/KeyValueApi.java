package dev.quoin.testkit.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Serves puts and single-key ranges from a map, and records who wrote. Thread-safe. */
final class KeyValueApi {
    static final String PUT = EtcdMethods.KV_PUT.path();

    final TestApi api = new TestApi().unary(PUT, this::put).unary(EtcdMethods.KV_RANGE.path(), this::range);
    final List<String> writers = new CopyOnWriteArrayList<>();

    private final Map<ByteString, ByteString> values = new ConcurrentHashMap<>();

    private void put(Call call, ByteBuffer message) {
        try {
            PutRequest request = PutRequest.parseFrom(TestApi.bytes(message));
            writers.add(call.identity().name());
            values.put(request.getKey(), request.getValue());
            call.complete(call.allocate(0));
        } catch (InvalidProtocolBufferException e) {
            call.fail(StatusCode.INTERNAL, e.toString());
        }
    }

    private void range(Call call, ByteBuffer message) {
        try {
            ByteString key = RangeRequest.parseFrom(message).getKey();
            ByteString value = values.get(key);
            RangeResponse.Builder response = RangeResponse.newBuilder();
            if (value != null) {
                response.setCount(1).addKvsBuilder().setKey(key).setValue(value).setVersion(1);
            }
            // Like the core, respond in several parts and from another thread.
            ByteBuffer whole = ByteBuffer.wrap(response.build().toByteArray());
            int half = whole.limit() / 2;
            Thread.ofVirtual().start(() -> {
                call.send(List.of(whole.slice(0, half), whole.slice(half, whole.limit() - half)));
                call.close(StatusCode.OK, "");
            });
        } catch (InvalidProtocolBufferException e) {
            call.fail(StatusCode.INTERNAL, e.toString());
        }
    }
}
