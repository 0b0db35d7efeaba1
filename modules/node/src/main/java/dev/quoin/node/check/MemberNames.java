package dev.quoin.node.check;

import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.Member;
import java.util.Map;
import java.util.stream.Collectors;

/** A copy of the members' names, so that checks can use them while the disk hangs. Thread-safe. */
public final class MemberNames {
    private final MemberInfo own;
    private volatile Map<Long, String> names = Map.of();

    /** Creates a copy that has only this member's name. */
    public MemberNames(MemberInfo own) {
        this.own = own;
    }

    void refresh(Store store) {
        try (StoreView view = store.openView()) {
            names = ClusterTable.members(view.backend()).stream()
                    .filter(member -> !member.getName().isEmpty())
                    .collect(Collectors.toMap(Member::getID, Member::getName));
        }
    }

    /** Returns the name of a member, or its ID if it has none. */
    String of(long id) {
        return id == own.id() ? own.name() : names.getOrDefault(id, Long.toHexString(id));
    }

    /** Returns true if a member has ever joined the cluster. */
    boolean hasStarted(long id) {
        return names.containsKey(id);
    }
}
