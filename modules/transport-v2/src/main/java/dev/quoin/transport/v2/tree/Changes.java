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
 * Modifies nodes with optimistic concurrency: reads the path, applies etcd v2's rules, and writes in a transaction that
 * succeeds only if the nodes read are unchanged. Retries on conflict.
 */
public final class Changes {
    private static final int ATTEMPTS = 100;

    private final Tree tree;
    private final Paths paths;

    public Changes(Tree tree, Paths paths) {
        this.tree = tree;
        this.paths = paths;
    }

    /** PUT: sets, creates, updates, or compares and swaps. */
    public Event put(Api api, Wish wish) {
        Boolean exists = wish.prevExist();
        if (exists != null && !exists) {
            return write(api, wish.path(), look -> Write.create(look, wish, "create"));
        }
        if (wish.compares()) {
            return write(api, wish.path(), look -> Write.swap(look, wish));
        }
        return write(api, wish.path(), look -> exists == null ? Write.set(look, wish) : update(api, look, wish));
    }

    /** Plans an update. The contents of a directory expire with it, so they must follow a change of its TTL. */
    private Write update(Api api, Look look, Wish wish) {
        Write write = Write.update(look, wish);
        Node node = look.existing();
        if (node.isDir()) {
            write.take(tree.below(api, wish.path(), look.revision()), paths);
        }
        return write;
    }

    /** POST: creates an in-order node, whose name sorts after the earlier ones in its directory. */
    public Event append(Api api, Wish wish) {
        String directory = wish.path().equals(Paths.ROOT) ? "" : wish.path();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long seen = tree.look(api, wish.path(), true).revision();
            Wish named = wish.at(directory + "/" + String.format(Locale.ROOT, "%020d", seen + 1));
            Look look = tree.look(api, named.path(), true);
            Write write = Write.create(look, named, "create");
            // Fail if a node was created in the meantime, because its name may sort later.
            write.require(Compare.newBuilder()
                    .setKey(paths.below(wish.path()))
                    .setRangeEnd(paths.behind(wish.path()))
                    .setTarget(Compare.CompareTarget.CREATE)
                    .setResult(Compare.CompareResult.LESS)
                    .setCreateRevision(seen + 1)
                    .build());
            TxnResponse answer = write.send(api);
            if (answer.getSucceeded()) {
                return write.event(answer.getHeader().getRevision());
            }
        }
        throw contended(wish.path());
    }

    private Event write(Api api, String path, Function<Look, Write> decide) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Write write = decide.apply(tree.look(api, path, true));
            TxnResponse answer = write.send(api);
            if (answer.getSucceeded()) {
                return write.event(answer.getHeader().getRevision());
            }
        }
        throw contended(path);
    }

    private static V2Error contended(String path) {
        return V2Error.request(V2Error.RAFT_INTERNAL, path + " has too many concurrent modifications");
    }

    /** DELETE: deletes, or compares and deletes. */
    public Event delete(Api api, Wish wish) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Look look = tree.look(api, wish.path(), true);
            Node node = look.existing();
            if (wish.compares()) {
                Write.requireEqual(look, node, wish);
            } else if (node.isDir() && !wish.dir() && !wish.recursive()) {
                throw new V2Error(V2Error.NOT_FILE, wish.path(), look.revision());
            }
            TxnResponse answer = api.call(EtcdMethods.KV_TXN, deletion(look, node, wish), TxnResponse.class);
            long revision = answer.getHeader().getRevision();
            if (answer.getSucceeded()) {
                return Write.deleted(node, wish.compares() ? "compareAndDelete" : "delete", revision);
            }
            boolean full = node.isDir()
                    && !wish.recursive()
                    && answer.getResponses(0).getResponseRange().getCount() > 0;
            if (full) {
                throw new V2Error(V2Error.DIR_NOT_EMPTY, wish.path(), revision);
            }
        }
        throw contended(wish.path());
    }

    private TxnRequest deletion(Look look, Node node, Wish wish) {
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addAllCompare(look.unchanged())
                .addSuccess(delete(DeleteRangeRequest.newBuilder().setKey(paths.key(wish.path()))))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(paths.rangeBelow(wish.path()).setCountOnly(true)));
        if (node.isDir() && wish.recursive()) {
            txn.addSuccess(delete(DeleteRangeRequest.newBuilder()
                    .setKey(paths.below(wish.path()))
                    .setRangeEnd(paths.behind(wish.path()))));
        } else if (node.isDir()) {
            // This comparison holds only if the range is empty.
            txn.addCompare(Compare.newBuilder()
                    .setKey(paths.below(wish.path()))
                    .setRangeEnd(paths.behind(wish.path()))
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
