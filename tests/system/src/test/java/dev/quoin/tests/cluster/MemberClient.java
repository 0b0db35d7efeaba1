package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.CompactionResponse;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Ports;
import io.grpc.Status;
import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A test client for one member. It never retries. */
final class MemberClient implements AutoCloseable {
    private final ApiClient api;

    /** @param timeout the deadline for each call */
    MemberClient(Ports ports, Duration timeout) {
        this.api = new ApiClient(ports, timeout);
    }

    /** Connects over TLS. */
    MemberClient(Ports ports, Duration timeout, SslContext tls) {
        this.api = new ApiClient(ports, timeout, tls);
    }

    ApiClient api() {
        return api;
    }

    /** Puts a key and returns the revision. */
    long put(String key, String value) {
        return put(ByteString.copyFromUtf8(key), ByteString.copyFromUtf8(value));
    }

    long put(ByteString key, ByteString value) {
        PutRequest request = PutRequest.newBuilder().setKey(key).setValue(value).build();
        return api.call(EtcdMethods.KV_PUT, request, PutResponse.class)
                .getHeader()
                .getRevision();
    }

    /**
     * Sets a key to {@code value} and returns the revision. Fails unless the key's current value is less than
     * {@code value}.
     */
    long raise(ByteString key, ByteString value) {
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setResult(Compare.CompareResult.LESS)
                        .setValue(value))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value)))
                .build();
        TxnResponse response = api.call(EtcdMethods.KV_TXN, request, TxnResponse.class);
        assertThat(response.getSucceeded())
                .as("current value is less than " + value.toStringUtf8())
                .isTrue();
        return response.getHeader().getRevision();
    }

    /** Returns the value of a key, or an empty string if the key does not exist. */
    String get(String key, boolean serializable) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setSerializable(serializable)
                .build();
        RangeResponse response = api.call(EtcdMethods.KV_RANGE, request, RangeResponse.class);
        return response.getKvsCount() == 0 ? "" : response.getKvs(0).getValue().toStringUtf8();
    }

    /** Counts the keys with a prefix. */
    long count(String prefix, boolean serializable) {
        return countPrefix(prefix, serializable).getCount();
    }

    /** Returns the latest revision that this member has applied. */
    long revision() {
        return countPrefix("none", true).getHeader().getRevision();
    }

    /** Returns all keys with a prefix and their current values. */
    Map<String, String> all(String prefix) {
        return range(prefix, RangeRequest.newBuilder()).getKvsList().stream()
                .collect(Collectors.toMap(
                        kv -> kv.getKey().toStringUtf8(), kv -> kv.getValue().toStringUtf8()));
    }

    private RangeResponse countPrefix(String prefix, boolean serializable) {
        return range(prefix, RangeRequest.newBuilder().setCountOnly(true).setSerializable(serializable));
    }

    private RangeResponse range(String prefix, RangeRequest.Builder request) {
        String end = prefix.substring(0, prefix.length() - 1) + (char) (prefix.charAt(prefix.length() - 1) + 1);
        request.setKey(ByteString.copyFromUtf8(prefix)).setRangeEnd(ByteString.copyFromUtf8(end));
        return api.call(EtcdMethods.KV_RANGE, request.build(), RangeResponse.class);
    }

    /** Compacts up to a revision, and waits until this member has removed the old versions. */
    void compact(long revision) {
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build();
        api.call(EtcdMethods.KV_COMPACT, request, CompactionResponse.class);
    }

    /** Returns all keys at a revision. */
    List<KeyValue> keysAt(long revision) {
        ByteString all = ByteString.copyFrom(new byte[1]);
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(all)
                .setRangeEnd(all)
                .setRevision(revision)
                .build();
        return api.call(EtcdMethods.KV_RANGE, request, RangeResponse.class).getKvsList();
    }

    StatusResponse status() {
        return api.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), StatusResponse.class);
    }

    List<Member> members() {
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(true).build();
        return api.call(EtcdMethods.MEMBER_LIST, request, MemberListResponse.class)
                .getMembersList();
    }

    HashKVResponse hash(long revision) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        return api.call(EtcdMethods.MAINTENANCE_HASH_KV, request, HashKVResponse.class);
    }

    /** Formats an error as its gRPC status code and message. */
    static String describe(Throwable error) {
        Status status = Status.fromThrowable(error);
        return status.getCode() + ": " + status.getDescription();
    }

    @Override
    public void close() {
        api.close();
    }
}
