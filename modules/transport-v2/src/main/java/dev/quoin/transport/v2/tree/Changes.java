package dev.quoin.transport.v2.tree;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.transport.v2.answer.Event;
import dev.quoin.transport.v2.answer.V2Error;
import dev.quoin.transport.v2.api.Api;
import java.util.Locale;
import java.util.function.Function;

/**
 * Modifies nodes with optimistic concurrency. Each change reads the nodes on the path, applies etcd v2's rules, and
 * writes the result in a transaction. The transaction succeeds only if those nodes have not changed since the read. On
 * a conflict, the change is retried.
 */
public final class Changes {
    private static final int ATTEMPTS = 100;

    private final Tree tree;
    private final Paths paths;

    public Changes(Tree tree, Paths paths) {
        this.tree = tree;
        this.paths = paths;
    }

    /** Handles a PUT request, which is a set, create, update or compare-and-swap. */
    public Event put(Api api, WriteRequest writeRequest) {
        Boolean exists = writeRequest.prevExist();
        if (exists != null && !exists) {
            return write(api, writeRequest.path(), snapshot -> Write.create(snapshot, writeRequest, "create"));
        }
        if (writeRequest.compares()) {
            return write(api, writeRequest.path(), snapshot -> Write.swap(snapshot, writeRequest));
        }
        return write(
                api,
                writeRequest.path(),
                snapshot -> exists == null ? Write.set(snapshot, writeRequest) : update(api, snapshot, writeRequest));
    }

    /**
     * Plans an update. The contents of a directory expire with the directory. If the update changes a directory's TTL,
     * it must therefore also rewrite the directory's contents.
     */
    private Write update(Api api, PathSnapshot snapshot, WriteRequest writeRequest) {
        Write write = Write.update(snapshot, writeRequest);
        Node node = snapshot.existing();
        if (node.isDir()) {
            write.take(tree.below(api, writeRequest.path(), snapshot.revision()), paths);
        }
        return write;
    }

    /**
     * Handles a POST request by creating an in-order node. The new node's name sorts after the names of all earlier
     * nodes in the directory.
     */
    public Event append(Api api, WriteRequest writeRequest) {
        String directory = writeRequest.path().equals(Paths.ROOT) ? "" : writeRequest.path();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long seen = tree.snapshot(api, writeRequest.path(), true).revision();
            WriteRequest named = writeRequest.at(directory + "/" + String.format(Locale.ROOT, "%020d", seen + 1));
            PathSnapshot snapshot = tree.snapshot(api, named.path(), true);
            if (snapshot.self() != null && snapshot.revision() > seen) {
                // A concurrent request took this name.
                continue;
            }
            Write write = Write.create(snapshot, named, "create");
            // Fail if a node was created in the meantime, because its name may sort later.
            write.require(Compare.newBuilder()
                    .setKey(paths.below(writeRequest.path()))
                    .setRangeEnd(paths.rangeEnd(writeRequest.path()))
                    .setTarget(Compare.CompareTarget.CREATE)
                    .setResult(Compare.CompareResult.LESS)
                    .setCreateRevision(seen + 1)
                    .build());
            TxnResponse response = write.send(api);
            if (response.getSucceeded()) {
                return write.event(response.getHeader().getRevision());
            }
        }
        throw contended(writeRequest.path());
    }

    private Event write(Api api, String path, Function<PathSnapshot, Write> decide) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Write write = decide.apply(tree.snapshot(api, path, true));
            TxnResponse response = write.send(api);
            if (response.getSucceeded()) {
                return write.event(response.getHeader().getRevision());
            }
        }
        throw contended(path);
    }

    private static V2Error contended(String path) {
        return V2Error.request(V2Error.RAFT_INTERNAL, path + " has too many concurrent modifications");
    }

    /** Handles a DELETE request, which is a delete or a compare-and-delete. */
    public Event delete(Api api, WriteRequest writeRequest) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            PathSnapshot snapshot = tree.snapshot(api, writeRequest.path(), true);
            Node node = snapshot.existing();
            if (writeRequest.compares()) {
                Write.requireEqual(snapshot, node, writeRequest);
            } else if (node.isDir() && !writeRequest.dir() && !writeRequest.recursive()) {
                throw new V2Error(V2Error.NOT_FILE, writeRequest.path(), snapshot.revision());
            }
            TxnResponse response =
                    api.call(EtcdMethods.KV_TXN, deletion(snapshot, node, writeRequest), TxnResponse.class);
            long revision = response.getHeader().getRevision();
            if (response.getSucceeded()) {
                return Write.deleted(node, writeRequest.compares() ? "compareAndDelete" : "delete", revision);
            }
            boolean full = node.isDir()
                    && !writeRequest.recursive()
                    && response.getResponses(0).getResponseRange().getCount() > 0;
            if (full) {
                throw new V2Error(V2Error.DIR_NOT_EMPTY, writeRequest.path(), revision);
            }
        }
        throw contended(writeRequest.path());
    }

    private TxnRequest deletion(PathSnapshot snapshot, Node node, WriteRequest writeRequest) {
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addAllCompare(snapshot.unchanged())
                .addSuccess(delete(DeleteRangeRequest.newBuilder().setKey(paths.key(writeRequest.path()))))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(paths.rangeBelow(writeRequest.path()).setCountOnly(true)));
        if (node.isDir() && writeRequest.recursive()) {
            txn.addSuccess(delete(DeleteRangeRequest.newBuilder()
                    .setKey(paths.below(writeRequest.path()))
                    .setRangeEnd(paths.rangeEnd(writeRequest.path()))));
        } else if (node.isDir()) {
            // This comparison holds only if the range is empty.
            txn.addCompare(Compare.newBuilder()
                    .setKey(paths.below(writeRequest.path()))
                    .setRangeEnd(paths.rangeEnd(writeRequest.path()))
                    .setTarget(Compare.CompareTarget.CREATE)
                    .setResult(Compare.CompareResult.EQUAL)
                    .setCreateRevision(0));
        }
        return txn.build();
    }

    private static RequestOp.Builder delete(DeleteRangeRequest.Builder range) {
        return RequestOp.newBuilder().setRequestDeleteRange(range);
    }
}
