package dev.quoin.tests.robustness.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests transactions that read much data. */
class LargeTxnIT {
    private static final int KEYS = 20;

    private static Node node;
    private static ApiClient client;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = NodeSpec.of(ServerProgram.underTest(), directory)
                .flag("--memory", "1GiB")
                .start();
        client = node.client();
        Random random = new Random(1);
        byte[] value = new byte[1_000_000];
        for (int i = 0; i < KEYS; i++) {
            random.nextBytes(value);
            PutRequest put = PutRequest.newBuilder()
                    .setKey(text("k" + (10 + i)))
                    .setValue(ByteString.copyFrom(value))
                    .build();
            client.call(EtcdMethods.KV_PUT, put, Message.class);
        }
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    @Test
    void readOnlyTxnReturnsTheSameAsItsRanges() {
        List<RangeRequest.Builder> ranges = List.of(
                all().setCountOnly(true),
                all(),
                all().setKeysOnly(true),
                all().setLimit(2).setSortOrder(RangeRequest.SortOrder.DESCEND),
                all().setMinModRevision(KEYS),
                all().setLimit(3).setRevision(5),
                RangeRequest.newBuilder().setKey(text("k12")),
                RangeRequest.newBuilder().setKey(text("missing")));
        TxnRequest.Builder txn = TxnRequest.newBuilder().addCompare(exists());
        ranges.forEach(range -> txn.addSuccess(RequestOp.newBuilder().setRequestRange(range)));
        TxnResponse response = client.call(EtcdMethods.KV_TXN, txn.build(), TxnResponse.class);
        assertThat(response.getSucceeded()).isTrue();
        assertThat(response.getResponsesCount()).isEqualTo(ranges.size());
        for (int i = 0; i < ranges.size(); i++) {
            RangeResponse alone =
                    client.call(EtcdMethods.KV_RANGE, ranges.get(i).build(), RangeResponse.class);
            RangeResponse inside = response.getResponses(i).getResponseRange();
            assertThat(inside.getHeader().getRevision())
                    .isEqualTo(alone.getHeader().getRevision());
            assertThat(inside.toBuilder().setHeader(alone.getHeader()).build().equals(alone))
                    .as("the response to %s", ranges.get(i))
                    .isTrue();
        }
    }

    @Test
    void refusesOverlappingComparisonsOnlyIfTheyReadTooMuch() {
        assertThat(client.call(EtcdMethods.KV_TXN, nested(4), TxnResponse.class).getResponsesCount())
                .isEqualTo(4);
        assertThatThrownBy(() -> client.call(EtcdMethods.KV_TXN, nested(64), TxnResponse.class))
                .hasMessageContaining(
                        "INVALID_ARGUMENT: etcdserver: too many operations in txn request: its overlapping");
    }

    @Test
    void countsTheTransactionsOwnPuts() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        RangeRequest.Builder noMatch = RangeRequest.newBuilder()
                .setKey(text("p"))
                .setRangeEnd(text("q"))
                .setMinModRevision(1 << 30);
        for (int i = 0; i < 64; i++) {
            TxnRequest.Builder inner = TxnRequest.newBuilder();
            for (int j = 0; j < 64; j++) {
                RequestOp.Builder operation = RequestOp.newBuilder();
                inner.addSuccess(
                        i < 32
                                ? operation.setRequestPut(
                                        PutRequest.newBuilder().setKey(text("p" + i + "/" + j)))
                                : operation.setRequestRange(noMatch));
            }
            txn.addSuccess(RequestOp.newBuilder().setRequestTxn(inner));
        }
        assertThatThrownBy(() -> client.call(EtcdMethods.KV_TXN, txn.build(), TxnResponse.class))
                .hasMessageContaining("its overlapping ranges");
    }

    /** Returns a transaction that compares all keys {@code count} times {@code count} times. */
    private static TxnRequest nested(int count) {
        TxnRequest.Builder inner = TxnRequest.newBuilder().addAllCompare(Collections.nCopies(count, exists()));
        RequestOp operation = RequestOp.newBuilder().setRequestTxn(inner).build();
        return TxnRequest.newBuilder()
                .addAllSuccess(Collections.nCopies(count, operation))
                .build();
    }

    private static Compare exists() {
        return Compare.newBuilder()
                .setKey(text("k"))
                .setRangeEnd(text("l"))
                .setResult(Compare.CompareResult.GREATER)
                .build();
    }

    private static RangeRequest.Builder all() {
        return RangeRequest.newBuilder().setKey(text("k")).setRangeEnd(text("l"));
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
