package dev.quoin.transport.v2.tree;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.transport.v2.answer.Event;
import dev.quoin.transport.v2.answer.ShownNode;
import dev.quoin.transport.v2.answer.V2Error;
import dev.quoin.transport.v2.api.Api;
import dev.quoin.transport.v2.api.ApiException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A planned write of a node, and the event to return if it succeeds. */
final class Write {
    /** The maximum number of descendants to rewrite, so that they fit in one transaction with the other operations. */
    private static final int MAX_DESCENDANTS = 100;

    private static final ByteString BEFORE_FILES = ByteString.copyFromUtf8("v2 f ");
    private static final ByteString AFTER_FILES = ByteString.copyFromUtf8("v2 f!");

    private final PathSnapshot snapshot;
    private final WriteRequest writeRequest;
    private final String action;
    private final boolean dir;
    private final String value;
    private final long created;
    private final @Nullable Node before;
    private final List<Compare> conditions = new ArrayList<>();
    private @Nullable Node touched;
    private List<Node> descendants = List.of();
    private boolean replacesAnyFile;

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
        Write write = new Write(snapshot, writeRequest, "set", writeRequest.dir(), value, 0, node);
        if (node != null && !writeRequest.refresh()) {
            write.replaceAnyFile();
        }
        return write;
    }

    /** Requires only that the node is still a file, so that concurrent sets on several members do not conflict. */
    private void replaceAnyFile() {
        replacesAnyFile = true;
        conditions.removeLast();
        require(snapshot.paths().valueIs(snapshot.path(), Compare.CompareResult.GREATER, BEFORE_FILES));
        require(snapshot.paths().valueIs(snapshot.path(), Compare.CompareResult.LESS, AFTER_FILES));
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

    /** Requires that a directory is unchanged, and advances its revision if the caller may write it. */
    void touch(Node directory) {
        require(snapshot.paths().writtenAt(directory.path(), directory.revision()));
        touched = directory;
    }

    /** Extends this write to the descendants, in key order, because their leases depend on the directory's TTL. */
    void take(List<Node> below, Paths paths) {
        descendants = below;
        // Require that no descendant was modified or added.
        conditions.add(Compare.newBuilder()
                .setKey(paths.below(writeRequest.path()))
                .setRangeEnd(paths.rangeEnd(writeRequest.path()))
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.LESS)
                .setModRevision(snapshot.revision() + 1)
                .build());
    }

    /** Executes the write, and returns its event, or null on a conflict. */
    @Nullable
    Event send(Api api, Grants grants) {
        try {
            return execute(api, grants, false);
        } catch (ApiException e) {
            boolean sameLease = snapshot.inheritedLease(true).equals(snapshot.inheritedLease(false));
            if (!e.is(EtcdError.PERMISSION_DENIED) || sameLease && touched == null && descendants.isEmpty()) {
                throw e;
            }
            return execute(api, grants, true);
        }
    }

    /**
     * Sends one transaction.
     *
     * @param restricted true to avoid touching the directory and using the leases of nested directories. Both require
     *     write permission on keys that the request does not change.
     */
    private @Nullable Event execute(Api api, Grants grants, boolean restricted) {
        Lease inherited = snapshot.inheritedLease(restricted);
        Lease lease = inherited;
        long expires = 0;
        Long ttl = writeRequest.ttl();
        if (ttl != null) {
            long seconds = Math.max(1, ttl);
            expires = System.currentTimeMillis() + TimeUnit.SECONDS.toMillis(seconds);
            if (expires <= inherited.expires()) {
                lease = grants.forRequest(seconds);
                expires = lease.expires();
            }
        }
        boolean ownsLease = !lease.equals(inherited);
        Entry entry = new Entry(dir, action, created, 0, expires, ownsLease, writeRequest.refresh(), value);
        TxnRequest.Builder txn = TxnRequest.newBuilder().addAllCompare(conditions);
        for (String missing : snapshot.missingAbove()) {
            txn.addSuccess(put(missing, new Entry(true, "create", 0, 0, 0, false, true, ""), inherited.id()));
        }
        int position = txn.getSuccessCount();
        txn.addSuccess(put(writeRequest.path(), entry, lease.id()));
        moveDescendants(txn, lease, grants, restricted);
        if (touched != null && !restricted) {
            Entry same = touched.rewritten(touched.entry().ownsLease());
            txn.addSuccess(put(touched.path(), same, touched.lease()));
        }
        TxnResponse response = api.call(EtcdMethods.KV_TXN, txn.build(), TxnResponse.class);
        if (!response.getSucceeded()) {
            return null;
        }
        long revision = response.getHeader().getRevision();
        PutResponse result = response.getResponses(position).getResponsePut();
        Node replaced = replacesAnyFile ? Node.of(snapshot.paths(), result.getPrevKv()) : before;
        Node written = new Node(writeRequest.path(), entry, revision, lease.id());
        return new Event(action, written.shown(), replaced == null ? null : replaced.shown(), revision);
    }

    /**
     * Attaches each descendant to its parent's lease, or to a new lease if its own TTL ends earlier. A lease that a
     * descendant already owns keeps its keys. Moving them would require write permission on them, from this caller and
     * from every later user of the directory's lease.
     */
    private void moveDescendants(TxnRequest.Builder txn, Lease top, Grants grants, boolean restricted) {
        Map<String, Lease> directories = new HashMap<>();
        Set<Long> kept = new HashSet<>();
        int moved = 0;
        for (Node node : descendants) {
            Lease lease = directories.getOrDefault(Paths.parent(node.path()), top);
            long expires = node.entry().expires();
            boolean endsFirst = expires != 0 && expires < lease.expires();
            if (node.entry().ownsLease()) {
                kept.add(node.lease());
                if (endsFirst && !restricted) {
                    lease = new Lease(node.lease(), expires);
                }
            } else if (!kept.contains(node.lease())) {
                if (endsFirst) {
                    lease = grants.forRestOf(node);
                }
                if (lease.id() != node.lease()) {
                    // Without this comparison, the put would restore a concurrently deleted node.
                    txn.addCompare(snapshot.paths().writtenAt(node.path(), node.revision()));
                    txn.addSuccess(put(node.path(), node.rewritten(endsFirst), lease.id()));
                    moved++;
                }
            }
            if (node.isDir()) {
                directories.put(node.path(), lease);
            }
            if (moved > MAX_DESCENDANTS) {
                String problem = " holds more than " + MAX_DESCENDANTS + " nodes: its TTL cannot be changed";
                throw new V2Error(V2Error.INVALID_FIELD, writeRequest.path() + problem, snapshot.revision());
            }
        }
    }

    private RequestOp put(String path, Entry entry, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(snapshot.paths().key(path))
                        .setValue(entry.encode())
                        .setPrevKv(replacesAnyFile)
                        .setLease(lease))
                .build();
    }

    static Event deleted(Node node, String action, long revision) {
        ShownNode gone = ShownNode.of(node.path(), null, node.isDir(), 0, revision, node.created());
        return new Event(action, gone, node.shown(), revision);
    }
}
