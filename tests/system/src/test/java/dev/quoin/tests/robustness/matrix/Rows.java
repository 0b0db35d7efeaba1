package dev.quoin.tests.robustness.matrix;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.election.CampaignRequest;
import dev.quoin.protocol.election.LeaderRequest;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.rpc.AuthRoleGetRequest;
import dev.quoin.protocol.rpc.AuthUserGetRequest;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The table of large requests. Every RPC has a row, or is listed as small. */
final class Rows {
    /** The RPCs whose work and response do not grow with the data. Their requests have a size limit. */
    static final Set<EtcdMethods> SMALL = EnumSet.of(
            EtcdMethods.LEASE_GRANT,
            EtcdMethods.LEASE_KEEP_ALIVE,
            EtcdMethods.MEMBER_ADD,
            EtcdMethods.MEMBER_REMOVE,
            EtcdMethods.MEMBER_UPDATE,
            EtcdMethods.MEMBER_LIST,
            EtcdMethods.MEMBER_PROMOTE,
            EtcdMethods.MAINTENANCE_ALARM,
            EtcdMethods.MAINTENANCE_STATUS,
            EtcdMethods.MAINTENANCE_MOVE_LEADER,
            EtcdMethods.MAINTENANCE_DOWNGRADE,
            EtcdMethods.AUTH_ENABLE,
            EtcdMethods.AUTH_DISABLE,
            EtcdMethods.AUTH_STATUS,
            EtcdMethods.AUTHENTICATE,
            EtcdMethods.AUTH_USER_ADD,
            EtcdMethods.AUTH_USER_DELETE,
            EtcdMethods.AUTH_USER_CHANGE_PASSWORD,
            EtcdMethods.AUTH_USER_GRANT_ROLE,
            EtcdMethods.AUTH_USER_REVOKE_ROLE,
            EtcdMethods.AUTH_ROLE_ADD,
            EtcdMethods.AUTH_ROLE_DELETE,
            EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
            EtcdMethods.AUTH_ROLE_REVOKE_PERMISSION,
            EtcdMethods.ELECTION_PROCLAIM,
            EtcdMethods.ELECTION_RESIGN,
            EtcdMethods.LOCK_UNLOCK,
            EtcdMethods.COSTS_LIST,
            EtcdMethods.CHECKS_LIST,
            EtcdMethods.HEALTH_CHECK,
            EtcdMethods.HEALTH_LIST,
            EtcdMethods.HEALTH_WATCH,
            EtcdMethods.REFLECTION,
            EtcdMethods.REFLECTION_ALPHA,
            EtcdMethods.QUOTAS_REMOVE,
            EtcdMethods.QUOTAS_USAGE,
            EtcdMethods.QUOTAS_SET_LIMIT,
            EtcdMethods.QUOTAS_REMOVE_LIMIT,
            EtcdMethods.QUOTAS_LIST);

    static final String TOO_MANY = "too many requests";
    private static final String APPLIED = "was applied .* but its response is too large";
    private static final String LARGE_EVENTS = "the events of a revision are too large";
    private static final String HEADER = "header";
    private static final ByteString OTHER_KEY = ByteString.copyFromUtf8("other");
    private static final ByteString NAME = ByteString.copyFromUtf8(Data.ROOT);

    private Rows() {}

    /** Returns the rows, in an order that needs the data to be loaded as rarely as possible. */
    static List<Row> all() {
        List<Row> rows = new ArrayList<>(reads());
        rows.addAll(maintenance());
        rows.addAll(lists());
        rows.addAll(writes());
        rows.addAll(deletions());
        return rows;
    }

    private static List<Row> reads() {
        return List.of(
                new Row("range", EtcdMethods.KV_RANGE, "kv/range", data -> records(data, range()))
                        .orUnstreamed(TOO_MANY),
                new Row("sorted range", EtcdMethods.KV_RANGE, "kv/range", data -> records(data, sorted()))
                        .orRefusal(TOO_MANY),
                new Row(
                                "descending range",
                                EtcdMethods.KV_RANGE,
                                "kv/range",
                                data -> records(data, range().setSortOrder(RangeRequest.SortOrder.DESCEND)))
                        .orUnstreamed(TOO_MANY),
                new Row("sorted range stream", EtcdMethods.KV_RANGE_STREAM, "", data -> records(data, sorted()))
                        .orRefusal(TOO_MANY),
                new Row("range stream", EtcdMethods.KV_RANGE_STREAM, "", data -> records(data, range())),
                txn("read-only txn", data -> records(data, txn(op().setRequestRange(range()))))
                        .orUnstreamed(TOO_MANY),
                txn("txn of gets", Rows::gets).orUnstreamed(TOO_MANY),
                txn("txn with a sorted range", data -> records(data, txn(op().setRequestRange(sorted()))))
                        .orRefusal(TOO_MANY),
                txn("txn of 4,096 comparisons", data -> new Request(comparisons(), HEADER, 1))
                        .withSmallResponse()
                        .orRefusal("too many operations"),
                watch("watch of past puts", data -> events(data, create().setStartRevision(data.firstRevision))),
                new Row(
                                "lease keys",
                                EtcdMethods.LEASE_TIME_TO_LIVE,
                                "lease/timetolive",
                                data -> new Request(
                                        LeaseTimeToLiveRequest.newBuilder()
                                                .setID(data.lease)
                                                .setKeys(true),
                                        "keys",
                                        data.shape.count))
                        .orUnstreamed(TOO_MANY),
                new Row("leader", EtcdMethods.ELECTION_LEADER, "election/leader", Rows::leader),
                new Row("observe", EtcdMethods.ELECTION_OBSERVE, "election/observe", Rows::leader),
                new Row(
                                "lock",
                                EtcdMethods.LOCK_LOCK,
                                "lock/lock",
                                data -> new Request(
                                        LockRequest.newBuilder().setName(NAME).setLease(data.owner), HEADER, 1))
                        .after(Data::loadBehindOwner)
                        .changingData()
                        .withSmallResponse(),
                new Row(
                                "campaign",
                                EtcdMethods.ELECTION_CAMPAIGN,
                                "election/campaign",
                                data -> new Request(
                                        CampaignRequest.newBuilder()
                                                .setName(NAME)
                                                .setLease(data.owner)
                                                .setValue(data.shape.value()),
                                        HEADER,
                                        1))
                        .after(Data::loadBehindOwner)
                        .changingData()
                        .withSmallResponse(),
                v2("v2 list", "GET /v2/keys/d", data -> data.shape.count).orRefusal(TOO_MANY),
                v2("v2 sorted tree", "GET /v2/keys/?recursive=true&sorted=true", data -> 1)
                        .orRefusal(TOO_MANY));
    }

    private static List<Row> maintenance() {
        return List.of(
                empty("snapshot", EtcdMethods.MAINTENANCE_SNAPSHOT, "maintenance/snapshot", "blob", Exchange.ALL),
                empty("hash", EtcdMethods.MAINTENANCE_HASH, "maintenance/hash", HEADER, 1)
                        .withSmallResponse(),
                empty("hash of keys", EtcdMethods.MAINTENANCE_HASH_KV, "maintenance/hashkv", HEADER, 1)
                        .withSmallResponse(),
                empty("defragment", EtcdMethods.MAINTENANCE_DEFRAGMENT, "maintenance/defragment", HEADER, 0)
                        .withSmallResponse()
                        .changingData(),
                new Row(
                                "quota",
                                EtcdMethods.QUOTAS_SET,
                                "",
                                data -> new Request(
                                        QuotaRule.newBuilder()
                                                .setPrefix(Data.FROM)
                                                .setMaxKeys(10_000_000),
                                        HEADER,
                                        0))
                        .withSmallResponse()
                        .changingData());
    }

    private static List<Row> lists() {
        return List.of(
                empty("leases", EtcdMethods.LEASE_LEASES, "lease/leases", "leases", Data.LEASES)
                        .onlyWith(Shape.SMALL_KEYS)
                        .after(Data::grantLeases),
                empty("users", EtcdMethods.AUTH_USER_LIST, "auth/user/list", "users", Data.NAMES)
                        .onlyWith(Shape.LONG_KEYS)
                        .after(Data::addUsers),
                empty("roles", EtcdMethods.AUTH_ROLE_LIST, "auth/role/list", "roles", Data.NAMES)
                        .onlyWith(Shape.LONG_KEYS)
                        .after(Data::addUsers),
                new Row(
                                "user",
                                EtcdMethods.AUTH_USER_GET,
                                "auth/user/get",
                                data -> new Request(
                                        AuthUserGetRequest.newBuilder().setName(Data.name(0)), "roles", Data.NAMES))
                        .onlyWith(Shape.LONG_KEYS)
                        .after(Data::addUsers),
                new Row(
                                "role",
                                EtcdMethods.AUTH_ROLE_GET,
                                "auth/role/get",
                                data -> new Request(
                                        AuthRoleGetRequest.newBuilder().setRole(Data.name(0)), "perm", Data.NAMES))
                        .onlyWith(Shape.LONG_KEYS)
                        .after(Data::addUsers),
                empty("watchers", EtcdMethods.WATCHERS_LIST, "", "watches", 1).after(Data::watch));
    }

    private static List<Row> writes() {
        return List.of(
                new Row(
                                "put",
                                EtcdMethods.KV_PUT,
                                "kv/put",
                                data -> new Request(data.put(0).setPrevKv(true), "prev_kv", 1))
                        .orRefusal(TOO_MANY),
                txn(
                                "txn that writes and reads",
                                data -> records(
                                        data,
                                        txn(
                                                op().setRequestPut(PutRequest.newBuilder()
                                                        .setKey(OTHER_KEY)),
                                                op().setRequestRange(range()))))
                        .orRefusal(APPLIED),
                new Row(
                                "past range",
                                EtcdMethods.KV_RANGE,
                                "kv/range",
                                data -> records(data, range().setRevision(data.deletion - 1)))
                        .orUnstreamed(TOO_MANY)
                        .after(Data::loadAndDelete),
                watch("watch of a past deletion", data -> events(data, create().setStartRevision(data.deletion)))
                        .orUnstreamed(LARGE_EVENTS)
                        .after(Data::loadAndDelete),
                watch(
                                "watch in fragments",
                                data -> events(
                                        data,
                                        create().setStartRevision(data.deletion).setFragment(true)))
                        .after(Data::loadAndDelete),
                new Row(
                                "compact",
                                EtcdMethods.KV_COMPACT,
                                "kv/compaction",
                                data -> new Request(
                                        CompactionRequest.newBuilder()
                                                .setRevision(data.revision())
                                                .setPhysical(true),
                                        HEADER,
                                        1))
                        .withSmallResponse()
                        .after(Data::reloadAndDelete)
                        .changingData(),
                watch("watch of live puts", data -> events(data, create()))
                        .after(Data::clear)
                        .triggeredBy(Data::write),
                new Row(
                                "record",
                                EtcdMethods.RECORDER_RECORD,
                                "",
                                data -> new Request(
                                        EtcdMethods.RECORDER_RECORD.request(),
                                        "requests",
                                        Math.ceilDiv(data.shape.count, data.shape.perRequest())))
                        .after(Data::clear)
                        .triggeredBy(Data::write)
                        .orRefusal("recording"));
    }

    private static List<Row> deletions() {
        DeleteRangeRequest.Builder all = DeleteRangeRequest.newBuilder()
                .setKey(Data.FROM)
                .setRangeEnd(Data.TO)
                .setPrevKv(true);
        return List.of(
                watch("watch of a live deletion", data -> events(data, create()))
                        .orUnstreamed(LARGE_EVENTS)
                        .triggeredBy(Data::delete),
                new Row(
                                "delete",
                                EtcdMethods.KV_DELETE_RANGE,
                                "kv/deleterange",
                                data -> new Request(all, "prev_kvs", data.shape.count))
                        .orRefusal(APPLIED)
                        .changingData(),
                txn(
                                "txn that deletes",
                                data -> new Request(txn(op().setRequestDeleteRange(all)), "prev_kvs", data.shape.count))
                        .orRefusal(APPLIED)
                        .changingData(),
                new Row(
                                "revoke",
                                EtcdMethods.LEASE_REVOKE,
                                "lease/revoke",
                                data -> new Request(
                                        LeaseRevokeRequest.newBuilder().setID(data.lease), HEADER, 1))
                        .withSmallResponse()
                        .changingData(),
                new Row("v2 delete", null, "DELETE /v2/keys/d?recursive=true", data -> v2Request("action", 1))
                        .withSmallResponse()
                        .changingData(),
                new Row(
                                "v2 wait",
                                null,
                                "GET /v2/keys/d?wait=true&recursive=true&waitIndex=DELETION",
                                data -> v2Request("action", 1))
                        .after(Data::loadAndDelete));
    }

    private static Row txn(String name, Function<Data, Request> request) {
        return new Row(name, EtcdMethods.KV_TXN, "kv/txn", request);
    }

    private static Row watch(String name, Function<Data, Request> request) {
        return new Row(name, EtcdMethods.WATCH, "watch", request);
    }

    private static Row empty(String name, EtcdMethods method, String path, String counted, int count) {
        return new Row(name, method, path, data -> new Request(method.request(), counted, count));
    }

    private static Row v2(String name, String target, Function<Data, Integer> nodes) {
        return new Row(name, null, target, data -> v2Request("nodes", nodes.apply(data)));
    }

    private static Request v2Request(String counted, int count) {
        return new Request(RangeRequest.getDefaultInstance(), counted, count);
    }

    private static RangeRequest.Builder range() {
        return RangeRequest.newBuilder().setKey(Data.FROM).setRangeEnd(Data.TO);
    }

    private static RangeRequest.Builder sorted() {
        return range().setSortTarget(RangeRequest.SortTarget.MOD);
    }

    private static Request records(Data data, Message.Builder request) {
        return new Request(request, "kvs", data.shape.count);
    }

    private static Request gets(Data data) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        int count = Math.min(data.shape.count, data.shape == Shape.LONG_KEYS ? 10 : 2000);
        for (int i = 0; i < count; i++) {
            txn.addSuccess(op().setRequestRange(RangeRequest.newBuilder().setKey(data.shape.key(Data.DIRECTORY, i))));
        }
        return new Request(txn, "kvs", count);
    }

    private static TxnRequest.Builder comparisons() {
        Compare exists = Compare.newBuilder()
                .setKey(Data.FROM)
                .setRangeEnd(Data.TO)
                .setResult(Compare.CompareResult.GREATER)
                .build();
        RequestOp nested = op().setRequestTxn(TxnRequest.newBuilder().addAllCompare(Collections.nCopies(64, exists)))
                .build();
        return TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(64, nested));
    }

    private static RequestOp.Builder op() {
        return RequestOp.newBuilder();
    }

    private static TxnRequest.Builder txn(RequestOp.Builder... operations) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        List.of(operations).forEach(txn::addSuccess);
        return txn;
    }

    private static WatchCreateRequest.Builder create() {
        return WatchCreateRequest.newBuilder()
                .setKey(Data.FROM)
                .setRangeEnd(Data.TO)
                .setPrevKv(true);
    }

    private static Request events(Data data, WatchCreateRequest.Builder watch) {
        return new Request(WatchRequest.newBuilder().setCreateRequest(watch), "events", data.shape.count);
    }

    private static Request leader(Data data) {
        return new Request(LeaderRequest.newBuilder().setName(NAME), "kv", 1);
    }
}
