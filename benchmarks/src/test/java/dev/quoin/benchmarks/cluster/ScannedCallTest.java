package dev.quoin.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.benchmarks.load.Frames;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.protocol.rpc.ResponseOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.protocol.rpc.WatchResponse;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScannedCallTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100_000})
    void findsRevisionsOfWatchEvents(int frameBytes) {
        List<Long> revisions = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        WatchResponse events = WatchResponse.newBuilder()
                .addEvents(Event.newBuilder().setKv(kv("a", 300)).setPrevKv(kv("a", 5)))
                .addEvents(Event.newBuilder().setKv(kv("b", 301)))
                .build();
        WatchResponse canceled = WatchResponse.newBuilder().setCanceled(true).build();

        deliver(
                new WatchStream(1, revisions::add, failures::add),
                frameBytes,
                List.of(WatchResponse.getDefaultInstance(), events, canceled));

        assertThat(revisions).containsExactly(300L, 301L);
        assertThat(failures).containsExactly("the server canceled a watch");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100_000})
    void findsEndOfPage(int frameBytes) {
        Request page = new Request(EtcdMethods.KV_RANGE, RangeRequest.getDefaultInstance(), _ -> {});
        RangeResponse response = RangeResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(900).setRaftTerm(4))
                .addKvs(kv("first", 2))
                .addKvs(kv("the last key", 3))
                .setMore(true)
                .build();

        deliver(page, frameBytes, List.of(response));

        assertThat(page.revision).isEqualTo(900);
        assertThat(page.term).isEqualTo(4);
        assertThat(page.keys).isEqualTo(2);
        assertThat(page.lastKey.toStringUtf8()).isEqualTo("the last key");
        assertThat(page.more).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100_000})
    void findsRevisionAfterConflict(int frameBytes) {
        Request txn = new Request(EtcdMethods.KV_TXN, TxnRequest.getDefaultInstance(), _ -> {});
        RangeResponse current = RangeResponse.newBuilder().addKvs(kv("a", 77)).build();
        TxnResponse response = TxnResponse.newBuilder()
                .addResponses(ResponseOp.newBuilder().setResponseRange(current))
                .build();

        deliver(txn, frameBytes, List.of(response));

        assertThat(txn.succeeded).isFalse();
        assertThat(txn.conflictingRevision).isEqualTo(77);
    }

    private static KeyValue kv(String key, long revision) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setModRevision(revision)
                .setValue(ByteString.copyFrom(new byte[1000]))
                .build();
    }

    private static void deliver(ScannedCall call, int frameBytes, List<? extends MessageLite> responses) {
        byte[] bytes = Frames.of(responses);
        for (int at = 0; at < bytes.length; at += frameBytes) {
            call.read(Unpooled.wrappedBuffer(bytes, at, Math.min(frameBytes, bytes.length - at)));
        }
    }
}
