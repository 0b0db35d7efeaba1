package dev.quoin.tests.simulated.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.rpc.RequestOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeRequest.SortOrder;
import dev.quoin.protocol.rpc.RangeRequest.SortTarget;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a sorted range with a limit needs memory only for the records that it returns. */
class SortedRangeTest {
    private static final int KEYS = 100;

    private final NodeFixture fixture = new NodeFixture(smallHeap(), AuditHook.NONE);

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void returnsFirstRecordsOfRangeThatExceedsMemory() throws InvalidProtocolBufferException {
        for (int i = 0; i < KEYS; i++) {
            fixture.callSuccessfully(
                    EtcdMethods.KV_PUT,
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k%02d".formatted(i * 37 % KEYS)))
                            .setValue(ByteString.copyFrom(new byte[1000]))
                            .build());
        }
        assertThat(firstThree(SortTarget.MOD, SortOrder.ASCEND)).containsExactly("k00", "k37", "k74");
        assertThat(firstThree(SortTarget.MOD, SortOrder.DESCEND)).containsExactly("k63", "k26", "k89");
        assertThat(firstThree(SortTarget.KEY, SortOrder.DESCEND)).containsExactly("k99", "k98", "k97");
        assertThat(firstThree(SortTarget.VERSION, SortOrder.DESCEND)).containsExactly("k00", "k01", "k02");
    }

    private List<String> firstThree(SortTarget target, SortOrder order) throws InvalidProtocolBufferException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setRangeEnd(ByteString.copyFromUtf8("l"))
                .setSortTarget(target)
                .setSortOrder(order)
                .setLimit(3)
                .build();
        RangeResponse response = RangeResponse.parseFrom(fixture.callSuccessfully(EtcdMethods.KV_RANGE, request));
        assertThat(response.getMore()).isTrue();
        assertThat(response.getCount()).isEqualTo(KEYS);
        return response.getKvsList().stream()
                .map(record -> record.getKey().toStringUtf8())
                .toList();
    }

    private static FeatureOptions smallHeap() {
        FeatureOptions usual = FeatureOptions.DEFAULT;
        RequestOptions requests = usual.requests();
        return new FeatureOptions(
                new RequestOptions(
                        requests.timeout(),
                        requests.maxBytes(),
                        requests.maxTxnOps(),
                        requests.readerThreads(),
                        64 << 10),
                usual.leases(),
                usual.watch(),
                usual.store(),
                usual.cluster(),
                usual.corruption(),
                usual.compaction());
    }
}
