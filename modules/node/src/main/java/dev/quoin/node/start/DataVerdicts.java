package dev.quoin.node.start;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.control.admission.Verdict;
import dev.quoin.node.Node;
import org.jspecify.annotations.Nullable;

/** Decides whether a member runs, exits or repairs itself after a check of its data. */
public final class DataVerdicts {
    private DataVerdicts() {}

    /**
     * Returns normally if the result of {@link Node#check} lets the member start.
     *
     * @throws ClusterException if a majority of the voters contradicts this member's data, with automatic repair
     * @throws ConfigException if its data or its membership differs from that of a peer in any other way
     */
    public static void requireSound(Verdict checked) {
        switch (checked) {
            case Verdict.Join _ -> {}
            case Verdict.Repair repair -> throw new ClusterException(ClusterException.Reason.CORRUPT, repair.reason());
            case Verdict.Refuse refusal -> throw new ConfigException(refusal.reason());
            case Verdict verdict -> throw new IllegalStateException("not a verdict on stored data: " + verdict);
        }
    }

    /**
     * Makes the next start repair a member that {@link Node#whenDiverged} has reported.
     *
     * @param repair the state of automatic repair, or null if it is off
     * @throws ConfigException if the member must exit instead
     */
    public static void requireRepair(Node node, String reason, @Nullable RepairState repair) {
        if (repair == null || !node.isOutvoted()) {
            throw new ConfigException(
                    Long.toHexString(node.memberId()) + " found data inconsistency with peers: " + reason);
        }
        repair.diverged(reason);
    }
}
