package dev.quoin.core.watch;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Watches that are about equally far behind, and therefore share one pass over the revisions. Used by the hub. */
final class CatchUpBatch {
    private final WatchLimits limits;
    private final List<Watcher> members = new ArrayList<>();
    private final Set<WatcherList> ranges = new HashSet<>();
    private final long from;

    /** Creates a batch that starts at the first watch's next revision. */
    CatchUpBatch(Watcher leader, WatchLimits limits) {
        this.limits = limits;
        from = leader.next;
        add(leader);
    }

    /**
     * Adds a watch whose next revision is at or shortly after {@link #from}. Returns false if its next revision is
     * outside that window, or if the batch is full.
     */
    boolean join(Watcher watcher) {
        boolean near = watcher.next >= from && watcher.next - from < limits.catchUpRevisions();
        if (!near || members.size() >= limits.catchUpWatches()) {
            return false;
        }
        add(watcher);
        return true;
    }

    private void add(Watcher watcher) {
        watcher.state = Watcher.State.CATCHING_UP;
        watcher.batch = this;
        members.add(watcher);
        ranges.add(watcher.peers);
    }

    /** Returns the lowest next revision of the watches in the batch. */
    long from() {
        return from;
    }

    List<Watcher> members() {
        return members;
    }

    /** Returns the watcher lists that the batch's watches belong to. */
    Set<WatcherList> ranges() {
        return ranges;
    }

    /** Returns true if any watch in the batch wants previous versions. */
    boolean wantsPrevious() {
        return members.stream().anyMatch(member -> member.options().previous());
    }
}
