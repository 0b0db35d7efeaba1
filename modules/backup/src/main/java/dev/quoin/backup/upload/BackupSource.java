package dev.quoin.backup.upload;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.host.Agent;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.Member;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a member that continuous backup reads.
 *
 * @param directoryId this member's data directory ID; 0 in directories of releases that had none
 * @param minLeaseTtl the minimum lease TTL in seconds
 * @param watchdog an agent that never waits for the archive
 */
public record BackupSource(
        long clusterId,
        long directoryId,
        Store store,
        CommandBuffer buffer,
        ConsensusNode consensus,
        PeerLocations peers,
        long minLeaseTtl,
        Agent watchdog) {
    /** Returns the data directory IDs of the current members. */
    Set<Long> memberDirectories() {
        Set<Long> ids = new TreeSet<>();
        try (StoreView view = store.openView()) {
            for (Member member : ClusterTable.members(view.backend())) {
                ids.add(ClusterTable.directoryId(view.backend(), member.getID()));
            }
        }
        // A member that has not published an ID proves nothing.
        ids.remove(0L);
        ids.add(directoryId);
        return ids;
    }

    /** Returns the data directory IDs that identify the cluster's history. */
    Set<Long> directories() {
        Set<Long> ids = memberDirectories();
        try (StoreView view = store.openView()) {
            ClusterHistory history = ClusterHistory.of(view.backend());
            if (history != null && !history.restored()) {
                // The member whose directory ID this is may have been removed.
                ids.add(history.id());
            }
        }
        return ids;
    }

    /** Returns the cluster's history if it began with a restore, or null. */
    @Nullable
    ClusterHistory restore() {
        try (StoreView view = store.openView()) {
            ClusterHistory history = ClusterHistory.of(view.backend());
            return history != null && history.restored() ? history : null;
        }
    }
}
