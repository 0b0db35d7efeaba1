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
    private static final int MOST_ALONG = 100;

    private final Look look;
    private final Wish wish;
    private final String action;
    private final boolean dir;
    private final String value;
    private final long created;
    private final @Nullable Node before;
    private final List<Compare> conditions = new ArrayList<>();
    private final List<Node> along = new ArrayList<>();
    private long expires;

    private Write(Look look, Wish wish, String action, boolean dir, String value, long created, @Nullable Node before) {
        this.look = look;
        this.wish = wish;
        this.action = action;
        this.dir = dir;
        this.value = value;
        this.created = created;
        this.before = before;
        conditions.addAll(look.unchanged());
    }

    // ---- planning, with etcd's order of checks

    static Write set(Look look, Wish wish) {
        requireNotRoot(look);
        look.requireDirsAbove();
        Node node = wish.refresh() ? look.existing() : look.self();
        if (node != null && node.isDir()) {
            throw new V2Error(V2Error.NOT_FILE, wish.path(), look.revision());
        }
        String value = wish.refresh() && node != null ? node.entry().value() : wish.value();
        return new Write(look, wish, "set", wish.dir(), value, 0, node);
    }

    static Write create(Look look, Wish wish, String action) {
        requireNotRoot(look);
        look.requireDirsAbove();
        if (look.self() != null) {
            throw new V2Error(V2Error.NODE_EXIST, wish.path(), look.revision());
        }
        return new Write(look, wish, action, wish.dir(), wish.value(), 0, null);
    }

    static Write update(Look look, Wish wish) {
        requireNotRoot(look);
        Node node = look.existing();
        if (node.isDir() && !wish.value().isEmpty()) {
            throw new V2Error(V2Error.NOT_FILE, wish.path(), look.revision());
        }
        String value = wish.refresh() ? node.entry().value() : wish.value();
        return new Write(look, wish, "update", node.isDir(), value, node.created(), node);
    }

    static Write swap(Look look, Wish wish) {
        requireNotRoot(look);
        Node node = look.existing();
        requireEqual(look, node, wish);
        String value = wish.refresh() ? node.entry().value() : wish.value();
        return new Write(look, wish, "compareAndSwap", false, value, node.created(), node);
    }

    private static void requireNotRoot(Look look) {
        if (look.steps().isEmpty()) {
            throw new V2Error(V2Error.ROOT_READ_ONLY, Paths.ROOT, look.revision());
        }
    }

    /**
     * Checks the request's previous value and index.
     *
     * @throws V2Error describing the comparison that failed
     */
    static void requireEqual(Look look, Node node, Wish wish) {
        if (node.isDir()) {
            throw new V2Error(V2Error.NOT_FILE, wish.path(), look.revision());
        }
        boolean index = wish.prevIndex() == 0 || wish.prevIndex() == node.modified();
        boolean same = wish.prevValue().isEmpty()
                || wish.prevValue().equals(node.entry().value());
        String values = "[" + wish.prevValue() + " != " + node.entry().value() + "]";
        String indexes = "[" + wish.prevIndex() + " != " + node.modified() + "]";
        if (!index || !same) {
            String why = index ? values : same ? indexes : values + " " + indexes;
            throw new V2Error(V2Error.TEST_FAILED, why, look.revision());
        }
    }

    // ---- execution

    void require(Compare condition) {
        conditions.add(condition);
    }

    /** Includes the descendants that have no TTL of their own in this write. */
    void take(List<Node> below, Paths paths) {
        below.stream().filter(node -> node.entry().expires() == 0).forEach(along::add);
        if (along.size() > MOST_ALONG) {
            throw new V2Error(
                    V2Error.INVALID_FIELD,
                    wish.path() + " holds more than " + MOST_ALONG + " nodes: its TTL cannot be changed",
                    look.revision());
        }
        // Require that no descendant was modified or added.
        conditions.add(Compare.newBuilder()
                .setKey(paths.below(wish.path()))
                .setRangeEnd(paths.behind(wish.path()))
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.LESS)
                .setModRevision(look.revision() + 1)
                .build());
    }

    TxnResponse send(Api api) {
        long lease = lease(api);
        TxnRequest.Builder txn = TxnRequest.newBuilder().addAllCompare(conditions);
        Node ending = look.endingAbove();
        for (String missing : look.missingAbove()) {
            Entry entry = new Entry(true, "create", 0, 0, true, "");
            txn.addSuccess(put(missing, entry, ending == null ? 0 : ending.lease()));
        }
        txn.addSuccess(put(wish.path(), new Entry(dir, action, created, expires, wish.refresh(), value), lease));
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
                        .setKey(look.paths().key(path))
                        .setValue(entry.encode())
                        .setLease(lease))
                .build();
    }

    /**
     * Returns a new lease for the node's TTL, or the lease of an ancestor that expires earlier, or 0. The contents of a
     * directory expire with it.
     */
    private long lease(Api api) {
        Node ending = look.endingAbove();
        Long ttl = wish.ttl();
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
                wish.path(), dir ? null : value, dir, expires, revision, created == 0 ? revision : created);
        return new Event(action, node, before == null ? null : before.shown(), revision);
    }

    static Event deleted(Node node, String action, long revision) {
        ShownNode gone = ShownNode.of(node.path(), null, node.isDir(), 0, revision, node.created());
        return new Event(action, gone, node.shown(), revision);
    }
}
