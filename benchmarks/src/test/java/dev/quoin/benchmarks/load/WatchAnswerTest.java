package dev.quoin.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.protocol.rpc.WatchResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchAnswerTest implements WatchResponseParser.Listener {
    private final List<String> received = new ArrayList<>();

    @Override
    public void created() {
        received.add("created");
    }

    @Override
    public void canceled() {
        received.add("canceled");
    }

    @Override
    public void event(ByteBuf in, int valueAt, int length) {
        received.add(in.toString(valueAt, length, StandardCharsets.UTF_8));
    }

    private static Event event(String value) {
        return Event.newBuilder()
                .setKv(KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key"))
                        .setModRevision(300)
                        .setValue(ByteString.copyFromUtf8(value))
                        .setLease(5))
                .setPrevKv(KeyValue.newBuilder().setValue(ByteString.copyFromUtf8("before")))
                .build();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 1000})
    void parsesWatchResponsesAcrossFrameBoundaries(int frame) {
        WatchResponse.Builder answer = WatchResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(7).setClusterId(-1))
                .setWatchId(3);
        byte[] bytes = Frames.of(List.of(
                answer.setCreated(true).build(),
                answer.setCreated(false).build(),
                answer.addEvents(event("one")).addEvents(event("two")).build(),
                answer.clearEvents().setCanceled(true).setCancelReason("over").build()));
        ResponseMessages messages = new ResponseMessages((in, end) -> WatchResponseParser.read(in, end, this));
        for (int from = 0; from < bytes.length; from += frame) {
            messages.read(Unpooled.wrappedBuffer(bytes, from, Math.min(frame, bytes.length - from)));
        }
        assertThat(received).containsExactly("created", "one", "two", "canceled");
    }
}
