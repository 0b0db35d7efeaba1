package dev.quoin.core.backup;

import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.FoundingMembers;
import dev.quoin.core.cluster.ImportMark;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.Member;
import java.io.IOException;
import java.util.Collections;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * The first state of a member of a new cluster that begins with the keys of a backup. All of its members do the same.
 */
public final class Restored {
    private static final long TERM = 1;

    private Restored() {}

    /**
     * Fills a backend, as if the founding members had been added already.
     *
     * @param bumpRevision by how much the present revision is raised; with more than 0 all of history counts as
     *     compacted
     * @param progress gets the number of bytes read so far
     */
    public static void fill(
            EtcdFile file, StorageBackend backend, FoundingMembers founders, long bumpRevision, LongConsumer progress)
            throws IOException {
        long index = founders.changes().size();
        Restorer.run(file, backend, new Restorer.Target(index, TERM, bumpRevision, founders.members()), progress);
    }

    /**
     * The log of such a member. It begins behind the additions of all members, where the state stands: whoever joins
     * later must get that state, and would not with a log that reaches back to the first entry.
     */
    public static LogSeed log(FoundingMembers founders) {
        Set<Long> voters = founders.members().stream().map(Member::getID).collect(Collectors.toSet());
        Membership all = new Membership(voters, Set.of(), Set.of(), Set.of(), false);
        SnapshotMeta state = new SnapshotMeta(voters.size(), TERM, all);
        return new LogSeed(state, TERM, 0, state.index(), Collections.emptyIterator());
    }

    /** The log of a member that goes on with its state alone, on another consensus engine. */
    public static LogSeed goOn(StorageBackend backend) {
        Store.Pinned pinned = Store.open(backend).pin();
        try (StoreView view = pinned.view()) {
            long index = pinned.appliedIndex();
            SnapshotMeta state = new SnapshotMeta(index, view.term(), ClusterTable.configuration(view.backend()));
            return new LogSeed(state, view.term(), 0, index, Collections.emptyIterator());
        }
    }

    /** Fills a backend with the state of a member of etcd that keeps its place in its cluster, and gives its log. */
    public static LogSeed takeOver(EtcdDirectory etcd, StorageBackend backend, LongConsumer progress)
            throws IOException {
        Membership configuration = etcd.configuration();
        Restorer.Target target = new Restorer.Target(etcd.index(), etcd.term(), 0, null, configuration);
        Restorer.run(etcd.database(), backend, target, progress);
        StateRules.takeOver(backend);
        ImportMark.write(backend, etcd.lastIndex());
        return etcd.seed(configuration);
    }
}
