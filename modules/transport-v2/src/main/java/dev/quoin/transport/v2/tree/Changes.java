package dev.quoin.transport.v2.tree;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.transport.v2.answer.Event;
import dev.quoin.transport.v2.answer.V2Error;
import dev.quoin.transport.v2.api.Api;
import dev.quoin.transport.v2.api.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Modifies nodes with optimistic concurrency. Each change reads the nodes on the path, applies etcd v2's rules, and
 * writes the result in a transaction. The transaction succeeds only if those nodes have not changed since the read. On
 * a conflict, the change is retried.
 */
public final class Changes {
    /** The limit on waiting for other changes, including retries. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final int MAX_BACKOFF_MILLIS = 20;
    private static final int ORPHANS_PER_TRANSACTION = 100;

    /** One attempt at a change. */
    private interface Attempt {
        /** Returns the change's event, or null if the attempt must be repeated. */
        @Nullable
        Event run(Grants grants);
    }

    private final PathLocks locks = new PathLocks();
    private final Tree tree;
    private final Paths paths;

    public Changes(Tree tree, Paths paths) {
        this.tree = tree;
        this.paths = paths;
    }

    /** Handles a PUT request, which is a set, create, update or compare-and-swap. */
    public Event put(Api api, WriteRequest writeRequest) {
        return retry(api, writeRequest.path(), grants -> tryPut(api, writeRequest, grants));
    }

    private @Nullable Event tryPut(Api api, WriteRequest writeRequest, Grants grants) {
        PathSnapshot snapshot = tree.snapshot(api, writeRequest.path(), true);
        Boolean exists = writeRequest.prevExist();
        boolean creates = exists == null ? !writeRequest.compares() && !writeRequest.refresh() : !exists;
        if (creates && deleteOrphans(api, snapshot, writeRequest.dir())) {
            return null;
        }
        return plan(api, snapshot, writeRequest).send(api, grants);
    }

    private Write plan(Api api, PathSnapshot snapshot, WriteRequest writeRequest) {
        Boolean exists = writeRequest.prevExist();
        if (exists != null && !exists) {
            return Write.create(snapshot, writeRequest, "create");
        }
        if (writeRequest.compares()) {
            return Write.swap(snapshot, writeRequest);
        }
        return exists == null ? Write.set(snapshot, writeRequest) : update(api, snapshot, writeRequest);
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
        return retry(api, writeRequest.path(), grants -> tryAppend(api, writeRequest, grants));
    }

    private @Nullable Event tryAppend(Api api, WriteRequest writeRequest, Grants grants) {
        String directory = writeRequest.path().equals(Paths.ROOT) ? "" : writeRequest.path();
        long seen = tree.snapshot(api, writeRequest.path(), true).revision();
        WriteRequest named = writeRequest.at(directory + "/" + String.format(Locale.ROOT, "%020d", seen + 1));
        // A serializable read suffices, because this member has just served a linearizable one.
        PathSnapshot snapshot = tree.snapshot(api, named.path(), false);
        Node parent = snapshot.nodes().get(directory);
        boolean taken = snapshot.self() != null && snapshot.revision() > seen;
        if (taken || parent != null && parent.revision() > seen || deleteOrphans(api, snapshot, false)) {
            return null;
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
        if (parent != null) {
            // A consumer may already have deleted such a node. The directory's revision still shows that POST, so
            // its name is not used twice.
            write.touch(parent);
        }
        return write.send(api, grants);
    }

    /**
     * Deletes the former contents of a directory that a write would create, and returns true if there were any. A node
     * with its own lease can outlast its directory. It is then unreachable, but would reappear in the new directory.
     *
     * @param dir whether the written node itself is a directory
     */
    private boolean deleteOrphans(Api api, PathSnapshot snapshot, boolean dir) {
        for (String step : snapshot.steps()) {
            Node node = snapshot.nodes().get(step);
            boolean created = step.equals(snapshot.path()) ? dir && (node == null || !node.isDir()) : node == null;
            if (created) {
                // A key without a v2 header is never replaced by a directory.
                boolean foreign = node == null && snapshot.values().containsKey(step);
                Compare unchanged = paths.writtenAt(step, node == null ? 0 : node.revision());
                try {
                    return !foreign && deleteBelow(api, step, unchanged);
                } catch (ApiException e) {
                    if (!e.is(EtcdError.PERMISSION_DENIED)) {
                        throw e;
                    }
                    // Creating a directory requires no permission on its contents.
                    return false;
                }
            }
        }
        return false;
    }

    /** Deletes the nodes below a path in batches while a condition holds, and returns true if there were any. */
    private boolean deleteBelow(Api api, String path, Compare condition) {
        RangeRequest.Builder range = paths.rangeBelow(path);
        range.setSerializable(true).setLimit(ORPHANS_PER_TRANSACTION);
        boolean found = false;
        while (true) {
            RangeResponse batch = api.call(EtcdMethods.KV_RANGE, range.build(), RangeResponse.class);
            TxnRequest.Builder txn = TxnRequest.newBuilder().addCompare(condition);
            for (KeyValue stored : batch.getKvsList()) {
                if (Node.of(paths, stored) != null) {
                    txn.addSuccess(delete(DeleteRangeRequest.newBuilder().setKey(stored.getKey())));
                }
                range.setKey(stored.getKey().concat(ByteString.copyFrom(new byte[1])));
            }
            if (txn.getSuccessCount() > 0) {
                found = true;
                TxnResponse response = api.call(EtcdMethods.KV_TXN, txn.build(), TxnResponse.class);
                if (!response.getSucceeded()) {
                    return true;
                }
            }
            if (!batch.getMore()) {
                return found;
            }
            api.releaseMemory();
        }
    }

    private Event retry(Api api, String path, Attempt attempt) {
        Tree.admit(api, path);
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        List<Lock> held = new ArrayList<>();
        try {
            if (!locks.acquire(path, deadline, held)) {
                throw contended(path);
            }
            Grants grants = new Grants(api);
            for (int round = 1; deadline - System.nanoTime() > 0; round++) {
                api.releaseMemory();
                try {
                    Event event = attempt.run(grants);
                    if (event != null) {
                        return event;
                    }
                } catch (ApiException e) {
                    // After any error but these two, the change may have been applied.
                    if (e.is(EtcdError.LEASE_NOT_FOUND)) {
                        grants = new Grants(api);
                    } else if (!e.is(EtcdError.COMPACTED)) {
                        throw e;
                    }
                }
                Thread.sleep(ThreadLocalRandom.current().nextInt(Math.min(round, MAX_BACKOFF_MILLIS)));
            }
            throw contended(path);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw V2Error.request(V2Error.RAFT_INTERNAL, "context canceled");
        } finally {
            held.forEach(Lock::unlock);
        }
    }

    private static V2Error contended(String path) {
        return V2Error.request(V2Error.RAFT_INTERNAL, path + " has too many concurrent modifications");
    }

    /** Handles a DELETE request, which is a delete or a compare-and-delete. */
    public Event delete(Api api, WriteRequest writeRequest) {
        return retry(api, writeRequest.path(), _ -> tryDelete(api, writeRequest));
    }

    private @Nullable Event tryDelete(Api api, WriteRequest writeRequest) {
        PathSnapshot snapshot = tree.snapshot(api, writeRequest.path(), true);
        Node node = snapshot.existing();
        if (writeRequest.compares()) {
            Write.requireEqual(snapshot, node, writeRequest);
        } else if (node.isDir() && !writeRequest.dir() && !writeRequest.recursive()) {
            throw new V2Error(V2Error.NOT_FILE, writeRequest.path(), snapshot.revision());
        }
        TxnResponse response = api.call(EtcdMethods.KV_TXN, deletion(snapshot, node, writeRequest), TxnResponse.class);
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
        return null;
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
