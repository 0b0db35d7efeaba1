package dev.quoin.backup;

import dev.quoin.core.cluster.ClusterHistory;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The history to which a timeline belongs. A history begins when a cluster is founded or restored. The cluster ID
 * cannot identify it, because that ID is derived from flags.
 *
 * <p>A cluster recognizes its history by data directory IDs. They are random, are part of the replicated state, and do
 * not survive a restore. Two states that share one therefore descend from the same founding or restore.
 *
 * @param id a random number that all timelines of the history share. It distinguishes two restores of one snapshot,
 *     which have the same {@link ClusterHistory}
 * @param directories the data directory IDs that members had while the timeline was written. They include the history
 *     ID of a founded cluster
 * @param inferred true if the timeline was written without a history, and a leader added it to its own without proof
 * @param restore the cluster's history if it began with a restore, or null
 */
public record History(
        long id,
        Set<Long> directories,
        boolean inferred,
        @Nullable ClusterHistory restore) {
    /** Copies the set. */
    public History {
        directories = Set.copyOf(directories);
    }

    /** Returns the ID that a restore from this history records as its parent. */
    public long idAsParent() {
        return restore == null ? id : restore.id();
    }

    /**
     * Returns true if this history began with a restore from the history of a timeline.
     *
     * @param other the timeline's history, or null if it records none. Its cluster ID then identifies the history
     */
    public boolean isChildOf(Timeline timeline, @Nullable History other) {
        if (restore == null || restore.parent() == 0) {
            return false;
        }
        long parent = restore.parent();
        if ((other == null || other.inferred && other.id != id) && parent == timeline.clusterId()) {
            return true;
        }
        return other != null && other.id != id && (parent == other.idAsParent() || other.directories.contains(parent));
    }
}
