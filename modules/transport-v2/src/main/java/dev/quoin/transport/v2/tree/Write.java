package dev.quoin.transport.v2.tree;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.transport.v2.answer.Event;
import dev.quoin.transport.v2.answer.ShownNode;
import dev.quoin.transport.v2.answer.V2Error;
import dev.quoin.transport.v2.api.Api;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A planned write of a node, and the event to return if it succeeds. */
final class Write {
    /** The maximum number of descendants to rewrite, so that they fit in one transaction with the other operations. */
    private static final int MAX_DESCENDANTS = 100;

    private final PathSnapshot snapshot;
    private final WriteRequest writeRequest;
    private final String action;
    private final boolean dir;
    private final String value;
    private final long created;
    private final @Nullable Node before;
    private final List<Compare> conditions = new ArrayList<>();
    private final List<Node> along = new ArrayList<>();
    private long expires;

    private Write(
            PathSnapshot snapshot,
            WriteRequest writeRequest,
            String action,
            boolean dir,
            String value,
            long created,
            @Nullable Node before) {
        this.snapshot = snapshot;
        this.writeRequest = writeRequest;
        this.action = action;
        this.dir = dir;
        this.value = value;
        this.created = created;
        this.before = before;
        conditions.addAll(snapshot.unchanged());
    }

    // ---- planning, with etcd's order of checks

    static Write set(PathSnapshot snapshot, WriteRequest writeRequest) {
        requireNotRoot(snapshot);
        snapshot.requireDirsAbove();
        Node node = writeRequest.refresh() ? snapshot.existing() : snapshot.self();
        if (node != null && node.isDir()) {
            throw new V2Error(V2Error.NOT_FILE, writeRequest.path(), snapshot.revision());
        }
        String value = writeRequest.refresh() && node != null ? node.entry().value() : writeRequest.value();
        return new Write(snapshot, writeRequest, "set", writeRequest.dir(), value, 0, node);
    }

    static Write create(PathSnapshot snapshot, WriteRequest writeRequest, String action) {
        requireNotRoot(snapshot);
        snapshot.requireDirsAbove();
        if (snapshot.self() != null) {
            throw new V2Error(V2Error.NODE_EXIST, writeRequest.path(), snapshot.revision());
        }
        return new Write(snapshot, writeRequest, action, writeRequest.dir(), writeRequest.value(), 0, null);
    }

    static Write update(PathSnapshot snapshot, WriteRequest writeRequest) {
        requireNotRoot(snapshot);
        Node node = snapshot.existing();
        if (node.isDir() && !writeRequest.value().isEmpty()) {
            throw new V2Error(V2Error.NOT_FILE, writeRequest.path(), snapshot.revision());
        }
        String value = writeRequest.refresh() ? node.entry().value() : writeRequest.value();
        return new Write(snapshot, writeRequest, "update", node.isDir(), value, node.created(), node);
    }

    static Write swap(PathSnapshot snapshot, WriteRequest writeRequest) {
        requireNotRoot(snapshot);
        Node node = snapshot.existing();
        requireEqual(snapshot, node, writeRequest);
        String value = writeRequest.refresh() ? node.entry().value() : writeRequest.value();
        return new Write(snapshot, writeRequest, "compareAndSwap", false, value, node.created(), node);
    }

    private static void requireNotRoot(PathSnapshot snapshot) {
        if (snapshot.steps().isEmpty()) {
            throw new V2Error(V2Error.ROOT_READ_ONLY, Paths.ROOT, snapshot.revision());
        }
    }

    /**
     * Checks the request's previous value and index.
     *
     * @throws V2Error describing the comparison that failed
     */
    static void requireEqual(PathSnapshot snapshot, Node node, WriteRequest writeRequest) {
        if (node.isDir()) {
            throw new V2Error(V2Error.NOT_FILE, writeRequest.path(), snapshot.revision());
        }
        boolean index = writeRequest.prevIndex() == 0 || writeRequest.prevIndex() == node.modified();
        boolean same = writeRequest.prevValue().isEmpty()
                || writeRequest.prevValue().equals(node.entry().value());
        String values = "[" + writeRequest.prevValue() + " != " + node.entry().value() + "]";
        String indexes = "[" + writeRequest.prevIndex() + " != " + node.modified() + "]";
        if (!index || !same) {
            String why = index ? values : same ? indexes : values + " " + indexes;
            throw new V2Error(V2Error.TEST_FAILED, why, snapshot.revision());
        }
    }

    // ---- execution

    void require(Compare condition) {
        conditions.add(condition);
    }

    /** Extends this write to the descendants that have no TTL of their own. */
    void take(List<Node> below, Paths paths) {
        below.stream().filter(node -> node.entry().expires() == 0).forEach(along::add);
        if (along.size() > MAX_DESCENDANTS) {
            throw new V2Error(
                    V2Error.INVALID_FIELD,
                    writeRequest.path() + " holds more than " + MAX_DESCENDANTS + " nodes: its TTL cannot be changed",
                    snapshot.revision());
        }
        // Require that no descendant was modified or added.
        conditions.add(Compare.newBuilder()
                .setKey(paths.below(writeRequest.path()))
                .setRangeEnd(paths.rangeEnd(writeRequest.path()))
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.LESS)
                .setModRevision(snapshot.revision() + 1)
                .build());
    }

    TxnResponse send(Api api) {
        long lease = lease(api);
        TxnRequest.Builder txn = TxnRequest.newBuilder().addAllCompare(conditions);
        Node ending = snapshot.firstExpiringAncestor();
        for (String missing : snapshot.missingAbove()) {
            Entry entry = new Entry(true, "create", 0, 0, true, "");
            txn.addSuccess(put(missing, entry, ending == null ? 0 : ending.lease()));
        }
        txn.addSuccess(put(
                writeRequest.path(), new Entry(dir, action, created, expires, writeRequest.refresh(), value), lease));
        for (Node node : along) {
            Entry old = node.entry();
            Entry same = new Entry(old.dir(), old.action(), node.created(), 0, true, old.value());
            txn.addSuccess(put(node.path(), same, lease));
        }
        return api.call(EtcdMethods.KV_TXN, txn.build(), TxnResponse.class);
    }

    private RequestOp put(String path, Entry entry, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(snapshot.paths().key(path))
                        .setValue(entry.encode())
                        .setLease(lease))
                .build();
    }

    /**
     * Returns the lease to attach to the node, or 0 if the node never expires. The contents of a directory expire with
     * the directory. If an ancestor expires before the node would, this method therefore returns the ancestor's lease.
     * If the node expires first, it returns a new lease for the node's TTL.
     */
    private long lease(Api api) {
        Node ending = snapshot.firstExpiringAncestor();
        Long ttl = writeRequest.ttl();
        long now = System.currentTimeMillis();
        if (ttl == null || ending != null && ending.entry().expires() < now + TimeUnit.SECONDS.toMillis(ttl)) {
            return ending == null ? 0 : ending.lease();
        }
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(Math.max(1, ttl)).build();
        LeaseGrantResponse lease = api.call(EtcdMethods.LEASE_GRANT, request, LeaseGrantResponse.class);
        expires = now + TimeUnit.SECONDS.toMillis(lease.getTTL());
        return lease.getID();
    }

    Event event(long revision) {
        ShownNode node = ShownNode.of(
                writeRequest.path(), dir ? null : value, dir, expires, revision, created == 0 ? revision : created);
        return new Event(action, node, before == null ? null : before.shown(), revision);
    }

    static Event deleted(Node node, String action, long revision) {
        ShownNode gone = ShownNode.of(node.path(), null, node.isDir(), 0, revision, node.created());
        return new Event(action, gone, node.shown(), revision);
    }
}
