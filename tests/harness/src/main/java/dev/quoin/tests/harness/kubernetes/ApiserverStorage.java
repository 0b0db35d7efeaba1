package dev.quoin.tests.harness.kubernetes;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.tests.harness.ApiClient;
import java.util.ArrayList;
import java.util.List;

/** Sends storage requests in the same form as kube-apiserver. */
public final class ApiserverStorage {

    private static final ByteString COMPACT_KEY = ByteString.copyFromUtf8("compact_rev_key");

    private final ApiClient client;

    public ApiserverStorage(ApiClient client) {
        this.client = client;
    }

    /** A page of a list. */
    public record Page(List<KeyValue> objects, long revision, boolean more, long count) {}

    /** Creates an object that must not exist. */
    public TxnResponse create(String key, ByteString value, long lease) {
        return guarded(key, 0, put(key, value, lease));
    }

    /** Replaces an object if its mod revision still matches. */
    public TxnResponse update(String key, long revision, ByteString value) {
        return guarded(key, revision, put(key, value, 0));
    }

    /** Deletes an object if its mod revision still matches. */
    public TxnResponse delete(String key, long revision) {
        return guarded(
                key,
                revision,
                RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key)))
                        .build());
    }

    /** Builds a create request without sending it, for bulk loads. */
    public static TxnRequest creation(String key, ByteString value) {
        return ifUnchanged(key, 0, put(key, value, 0));
    }

    private TxnResponse guarded(String key, long revision, RequestOp change) {
        return client.call(EtcdMethods.KV_TXN, ifUnchanged(key, revision, change), TxnResponse.class);
    }

    private static TxnRequest ifUnchanged(String key, long revision, RequestOp change) {
        return TxnRequest.newBuilder()
                .addCompare(unchanged(bytes(key), revision))
                .addSuccess(change)
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(bytes(key))))
                .build();
    }

    private static Compare unchanged(ByteString key, long revision) {
        return Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.EQUAL)
                .setModRevision(revision)
                .build();
    }

    public RangeResponse get(String key) {
        return client.call(
                EtcdMethods.KV_RANGE,
                RangeRequest.newBuilder().setKey(bytes(key)).build(),
                RangeResponse.class);
    }

    /** Counts the objects under a prefix. */
    public long count(String prefix) {
        return range(bytes(prefix), prefix, RangeRequest.newBuilder().setCountOnly(true))
                .getCount();
    }

    /** Returns one page of a list, read at {@code revision}. If {@code revision} is 0, reads at the latest revision. */
    public Page page(String prefix, ByteString from, long revision, int limit) {
        RangeResponse response = range(
                from, prefix, RangeRequest.newBuilder().setRevision(revision).setLimit(limit));
        return new Page(
                response.getKvsList(),
                revision == 0 ? response.getHeader().getRevision() : revision,
                response.getMore(),
                response.getCount());
    }

    /** Lists all objects page by page, at the revision of the first page. */
    public List<KeyValue> list(String prefix, int limit) {
        List<KeyValue> all = new ArrayList<>();
        Page page = page(prefix, bytes(prefix), 0, limit);
        all.addAll(page.objects());
        while (page.more()) {
            ByteString last = all.getLast().getKey();
            page = page(prefix, last.concat(ByteString.copyFrom(new byte[1])), page.revision(), limit);
            all.addAll(page.objects());
        }
        return all;
    }

    private RangeResponse range(ByteString from, String prefix, RangeRequest.Builder request) {
        return client.call(
                EtcdMethods.KV_RANGE,
                request.setKey(from).setRangeEnd(end(prefix)).build(),
                RangeResponse.class);
    }

    /**
     * Claims the next compaction by updating {@code compact_rev_key}. The update succeeds only if {@code version} is
     * that key's current version. If several apiservers compete, only one of them therefore succeeds.
     */
    public TxnResponse takeCompaction(long version, long revision) {
        return client.call(
                EtcdMethods.KV_TXN,
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setKey(COMPACT_KEY)
                                .setTarget(Compare.CompareTarget.VERSION)
                                .setResult(Compare.CompareResult.EQUAL)
                                .setVersion(version))
                        .addSuccess(put(COMPACT_KEY.toStringUtf8(), bytes(Long.toString(revision)), 0))
                        .addFailure(RequestOp.newBuilder()
                                .setRequestRange(RangeRequest.newBuilder().setKey(COMPACT_KEY)))
                        .build(),
                TxnResponse.class);
    }

    public long lease(long seconds) {
        return client.call(
                        EtcdMethods.LEASE_GRANT,
                        LeaseGrantRequest.newBuilder().setTTL(seconds).build(),
                        LeaseGrantResponse.class)
                .getID();
    }

    private static RequestOp put(String key, ByteString value, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(bytes(key))
                        .setValue(value)
                        .setLease(lease))
                .build();
    }

    public static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** Returns the range end for a prefix that ends in a slash. */
    public static ByteString end(String prefix) {
        return bytes(prefix.substring(0, prefix.length() - 1) + '0');
    }
}
