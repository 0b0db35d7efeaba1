package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DefragmentResponse;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RangeStreamResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import io.grpc.Status;
import java.util.Random;
import java.util.function.IntFunction;

/** The steps for the KV service. Writes store each key's original value, so that any step can run again. */
record KeySteps(MeasuredMember member, Scale scale) {
    private static final int PUTS_PER_TXN = 100;
    private static final int CONCURRENT_TXNS = 16;
    private static final int PAGE = 500;

    /** Writes the keys in ascending order. Resumes an interrupted fill, and restores the keys that were deleted. */
    String fill() {
        int present = (int) member.calls().count(Scale.allKeys());
        // The transactions that were in flight during an interruption may have left gaps.
        int first = present == scale.keys() ? present : Math.max(0, present - 2 * CONCURRENT_TXNS * PUTS_PER_TXN);
        putAll(member.calls(), scale.keys() - first, i -> Scale.put(first + i));
        assertThat(member.calls().count(Scale.allKeys())).isEqualTo(scale.keys());
        return (scale.keys() - first) + " keys written, " + size();
    }

    /** Writes a multiple of 100 keys. */
    static void putAll(Calls calls, int count, IntFunction<PutRequest> puts) {
        calls.callAll(EtcdMethods.KV_TXN, count / PUTS_PER_TXN, CONCURRENT_TXNS, number -> {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int i = 0; i < PUTS_PER_TXN; i++) {
                txn.addSuccess(RequestOp.newBuilder().setRequestPut(puts.apply(number * PUTS_PER_TXN + i)));
            }
            return txn.build();
        });
    }

    String get() {
        Random random = new Random(1);
        int count = scale.keys() / 1000;
        for (int i = 0; i < count; i++) {
            int number = random.nextInt(scale.keys());
            assertThat(range(RangeRequest.newBuilder().setKey(Scale.key(number)))
                            .getKvs(0)
                            .getValue())
                    .isEqualTo(Scale.value(number));
        }
        return count + " random keys";
    }

    String put() {
        int count = scale.keys() / 1000;
        long before = revision();
        Random random = new Random(2);
        member.calls().callAll(EtcdMethods.KV_PUT, count, 64, i -> Scale.put(random.nextInt(scale.keys())));
        assertThat(revision()).isEqualTo(before + count);
        return count + " random keys";
    }

    String count() {
        assertThat(member.calls().count(Scale.allKeys())).isEqualTo(scale.keys());
        return scale.keys() + " keys";
    }

    /** Lists a tenth of the keys as Kubernetes does: at one revision, with each page counting all remaining keys. */
    String listPages() {
        long revision = revision();
        member.calls().call(EtcdMethods.KV_PUT, Scale.put(0));
        for (int from = 0; from < scale.tenth(); from += PAGE) {
            RangeResponse page =
                    range(Scale.allKeys().setKey(Scale.key(from)).setLimit(PAGE).setRevision(revision));
            assertThat(page.getCount()).isEqualTo(scale.keys() - from);
            assertThat(page.getKvs(PAGE - 1).getValue()).isEqualTo(Scale.value(from + PAGE - 1));
        }
        return scale.tenth() + " keys in pages of " + PAGE;
    }

    String listSorted() {
        member.calls().call(EtcdMethods.KV_PUT, Scale.put(7));
        RangeResponse newest = range(Scale.allKeys()
                .setRangeEnd(Scale.key(scale.tenth()))
                .setLimit(1)
                .setSortTarget(RangeRequest.SortTarget.MOD)
                .setSortOrder(RangeRequest.SortOrder.DESCEND));
        assertThat(newest.getKvs(0).getKey()).isEqualTo(Scale.key(7));
        return "the newest of " + scale.tenth() + " keys";
    }

    /** Asks for all keys in one response, if they exceed the 2 GiB that a gRPC message can hold. */
    String listTooLarge() {
        if ((long) scale.keys() * Scale.VALUE_BYTES <= Integer.MAX_VALUE) {
            return "not applicable below 2 GiB";
        }
        Status status =
                member.calls().refusal(EtcdMethods.KV_RANGE, Scale.allKeys().build());
        assertThat(status.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        return "refused: " + status.getDescription();
    }

    String streamAll() {
        int[] next = {0};
        member.calls().read(EtcdMethods.KV_RANGE_STREAM, Scale.allKeys().build(), RangeStreamResponse.class, chunk -> {
            for (KeyValue stored : chunk.getRangeResponse().getKvsList()) {
                int number = next[0]++;
                // Comparing every value would make the client the bottleneck.
                if (!stored.getKey().equals(Scale.key(number))
                        || number % 100 == 0 && !stored.getValue().equals(Scale.value(number))) {
                    throw new IllegalStateException("wrong key or value at position " + number);
                }
            }
        });
        assertThat(next[0]).isEqualTo(scale.keys());
        return scale.keys() + " keys with values";
    }

    String compareRange() {
        TxnRequest txn = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(Scale.FIRST_KEY)
                        .setRangeEnd(Scale.key(scale.tenth()))
                        .setTarget(Compare.CompareTarget.VERSION)
                        .setResult(Compare.CompareResult.GREATER)
                        .setVersion(0))
                .addSuccess(
                        RequestOp.newBuilder().setRequestRange(Scale.allKeys().setCountOnly(true)))
                .build();
        TxnResponse response = member.calls().call(EtcdMethods.KV_TXN, txn, TxnResponse.class);
        assertThat(response.getSucceeded()).isTrue();
        assertThat(response.getResponses(0).getResponseRange().getCount()).isEqualTo(scale.keys());
        return scale.tenth() + " keys compared";
    }

    /** Deletes the last tenth of the keys, which the next {@link #fill} restores. */
    String deleteRange() {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(Scale.key(scale.keys() - scale.tenth()))
                .setRangeEnd(Scale.END_OF_KEYS)
                .build();
        String outcome = member.calls().callLarge(EtcdMethods.KV_DELETE_RANGE, request);
        assertThat(member.calls().count(Scale.allKeys())).isEqualTo(scale.keys() - scale.tenth());
        return scale.tenth() + " keys in one request" + outcome;
    }

    String compact() {
        member.calls().assertServing();
        long revision = revision();
        member.calls()
                .call(
                        EtcdMethods.KV_COMPACT,
                        CompactionRequest.newBuilder()
                                .setRevision(revision)
                                .setPhysical(true)
                                .build());
        Status old = member.calls()
                .refusal(
                        EtcdMethods.KV_RANGE,
                        Scale.allKeys().setLimit(1).setRevision(revision - 1).build());
        assertThat(old.getDescription()).contains("compacted");
        return "all history";
    }

    String defragment() {
        member.calls().call(EtcdMethods.MAINTENANCE_DEFRAGMENT, DefragmentResponse.class);
        assertThat(range(Scale.allKeys().setLimit(1)).getKvs(0).getValue()).isEqualTo(Scale.value(0));
        return size();
    }

    private String size() {
        return (member.calls().status().getDbSizeInUse() >> 20) + " MiB in use";
    }

    private long revision() {
        return member.calls().status().getHeader().getRevision();
    }

    private RangeResponse range(RangeRequest.Builder request) {
        return member.calls().call(EtcdMethods.KV_RANGE, request.build(), RangeResponse.class);
    }
}
