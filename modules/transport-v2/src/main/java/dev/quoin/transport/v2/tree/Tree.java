package dev.quoin.transport.v2.tree;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.ResponseOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.transport.v2.answer.Event;
import dev.quoin.transport.v2.answer.ShownNode;
import dev.quoin.transport.v2.answer.V2Error;
import dev.quoin.transport.v2.api.Api;
import dev.quoin.transport.v2.api.ApiException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads nodes. A path and its ancestors are read at one revision. */
public final class Tree {
    /**
     * The maximum path depth. Each level takes one operation in a transaction, so the depth must stay within the
     * default limit on operations per transaction.
     */
    private static final int MAX_DEPTH = 120;
    /** The maximum number of nodes in a listing. A larger response would be of no practical use. */
    private static final int MAX_NODES = 100_000;
    /** The heap size of the objects that represent a node, without its key and value. */
    private static final int NODE_BYTES = 300;
    /** The limit on attempts to list a directory. Each fails if a compaction falls between its two reads. */
    private static final int LIST_ATTEMPTS = 10;

    private final Paths paths;

    public Tree(Paths paths) {
        this.paths = paths;
    }

    /** Refuses a path that is too deep, and reserves the memory for its ancestors. */
    static void admit(Api api, String path) {
        long depth = path.chars().filter(c -> c == '/').count();
        if (depth > MAX_DEPTH) {
            throw V2Error.request(V2Error.INVALID_FIELD, "the path has more than " + MAX_DEPTH + " segments");
        }
        // Each ancestor's path exists as text, as a key and in a request, and again if a write creates the ancestor.
        api.reserve(6 * depth * path.length());
    }

    /**
     * Reads a path and its ancestors.
     *
     * @param current true for a linearizable read, false for a serializable one
     */
    PathSnapshot snapshot(Api api, String path, boolean current) {
        admit(api, path);
        List<String> steps = Paths.steps(path);
        TxnRequest.Builder reads = TxnRequest.newBuilder();
        steps.forEach(step -> reads.addSuccess(read(paths.range(step).setSerializable(!current))));
        if (steps.isEmpty()) {
            reads.addSuccess(read(paths.range(path).setSerializable(!current)));
        }
        TxnResponse response = api.call(EtcdMethods.KV_TXN, reads.build(), TxnResponse.class);
        Map<String, Node> nodes = new HashMap<>();
        Map<String, ByteString> values = new HashMap<>();
        for (ResponseOp one : response.getResponsesList()) {
            for (KeyValue stored : one.getResponseRange().getKvsList()) {
                values.put(paths.path(stored.getKey()), stored.getValue());
                Node node = Node.of(paths, stored);
                if (node != null) {
                    nodes.put(node.path(), node);
                }
            }
        }
        long revision = response.getHeader().getRevision();
        return new PathSnapshot(paths, path, steps, nodes, values, revision);
    }

    private static RequestOp read(RangeRequest.Builder range) {
        return RequestOp.newBuilder().setRequestRange(range).build();
    }

    /**
     * Returns a node, with its children if it is a directory.
     *
     * @param recursive whether to include all descendants
     */
    public Event get(Api api, String path, boolean recursive, boolean current) {
        for (int attempt = 1; ; attempt++) {
            try {
                return getOnce(api, path, recursive, current);
            } catch (ApiException e) {
                if (!e.is(EtcdError.COMPACTED) || attempt == LIST_ATTEMPTS) {
                    throw e;
                }
                api.releaseMemory();
            }
        }
    }

    private Event getOnce(Api api, String path, boolean recursive, boolean current) {
        PathSnapshot snapshot = snapshot(api, path, current);
        boolean root = path.equals(Paths.ROOT);
        Node node = root ? null : snapshot.existing();
        if (node != null && !node.isDir()) {
            return new Event("get", node.shown(), null, snapshot.revision());
        }
        ShownNode top = node == null ? ShownNode.of("", null, true, 0, 0, 0) : node.shown();
        fill(api, path, top, recursive, snapshot.revision());
        return new Event("get", top, null, snapshot.revision());
    }

    /**
     * Adds the contents of a directory, read at {@code revision}, to {@code top}. Keys are sorted, so each subdirectory
     * is seen before its contents.
     */
    private void fill(Api api, String path, ShownNode top, boolean recursive, long revision) {
        Map<String, ShownNode> dirs = new HashMap<>(Map.of(path, top));
        for (Node node : below(api, path, revision)) {
            ShownNode parent = dirs.get(Paths.parent(node.path()));
            if (parent == null || Paths.isHidden(node.path())) {
                continue;
            }
            ShownNode shown = node.shown();
            parent.nodes().add(shown);
            if (recursive && node.isDir()) {
                dirs.put(node.path(), shown);
            }
        }
    }

    /** Returns all descendants of a directory at a revision. */
    List<Node> below(Api api, String path, long revision) {
        RangeRequest below = paths.rangeBelow(path)
                .setRevision(revision)
                .setSerializable(true)
                .setLimit(MAX_NODES + 1L)
                .build();
        List<Node> nodes = new ArrayList<>();
        RangeResponse found = api.call(EtcdMethods.KV_RANGE, below, RangeResponse.class);
        api.reserve((long) NODE_BYTES * found.getKvsCount());
        for (KeyValue stored : found.getKvsList()) {
            Node node = Node.of(paths, stored);
            if (node != null) {
                nodes.add(node);
            }
        }
        if (nodes.size() > MAX_NODES) {
            throw new V2Error(V2Error.INVALID_FIELD, path + " holds more than " + MAX_NODES + " nodes", revision);
        }
        return nodes;
    }
}
