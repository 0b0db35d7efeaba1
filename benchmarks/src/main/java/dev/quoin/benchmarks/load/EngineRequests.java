package dev.quoin.benchmarks.load;

import com.google.protobuf.ByteString;
import dev.quoin.benchmarks.sample.DataSample;
import dev.quoin.benchmarks.sample.KeyWrite;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Creates lists of a user's data, and short-lived keys that are spread among that data. */
public final class EngineRequests {
    /** The approximate limit on the keys and values that one round creates. */
    public static final int ROUND_BYTES = 8 << 20;

    private static final int ROUND_KEYS = 10_000;
    private static final int TXN_OPERATIONS = 64;

    /** Keeps a transaction of ordinary keys below the default limit on the size of a request. */
    private static final int MAX_VALUE_BYTES = 8 << 10;

    private static final int PAGES = 20;
    private static final int PAGE_KEYS = 500;
    private static final int PAGE_BYTES = 4 << 20;
    private static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

    private final List<ByteString> keys;
    private final List<KeyWrite> puts;
    private final long pageKeys;

    public EngineRequests(DataSample sample) {
        keys = sample.keys().stream()
                .sorted(ByteString.unsignedLexicographicalComparator())
                .toList();
        puts = sample.writes().stream()
                .filter(write -> write.kind() != KeyWrite.Kind.DELETE)
                .toList();
        pageKeys = Math.clamp(PAGE_BYTES / Math.max(1, sample.meanWriteBytes()), 1, PAGE_KEYS);
    }

    /** Returns pages that begin at evenly spaced keys. The revision 0 selects the current one. */
    public List<RangeRequest> pages(long revision) {
        return IntStream.range(0, PAGES)
                .mapToObj(page -> RangeRequest.newBuilder()
                        .setKey(keys.get(page * keys.size() / PAGES))
                        .setRangeEnd(NO_END)
                        .setLimit(pageKeys)
                        .setRevision(revision)
                        .build())
                .toList();
    }

    /** Returns the transactions that create a round's keys. */
    public List<TxnRequest> creations(int round) {
        return transactions(shortLived(round).stream()
                .map(put -> RequestOp.newBuilder().setRequestPut(put).build())
                .toList());
    }

    /** Returns the transactions that delete a round's keys. */
    public List<TxnRequest> deletions(int round) {
        return transactions(shortLived(round).stream()
                .map(put -> RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(put.getKey()))
                        .build())
                .toList());
    }

    private List<PutRequest> shortLived(int round) {
        List<PutRequest> created = new ArrayList<>();
        for (int i = 0, bytes = 0; i < ROUND_KEYS && bytes < ROUND_BYTES; i++) {
            KeyWrite sampled = puts.get(i % puts.size());
            ByteString key = sampled.key().concat(ByteString.copyFromUtf8("~" + round + "~" + i));
            ByteString value =
                    sampled.value().substring(0, Math.min(sampled.value().size(), MAX_VALUE_BYTES));
            created.add(PutRequest.newBuilder().setKey(key).setValue(value).build());
            bytes += key.size() + value.size();
        }
        return created;
    }

    private static List<TxnRequest> transactions(List<RequestOp> operations) {
        return operations.stream()
                .gather(Gatherers.windowFixed(TXN_OPERATIONS))
                .map(batch -> TxnRequest.newBuilder().addAllSuccess(batch).build())
                .toList();
    }
}
