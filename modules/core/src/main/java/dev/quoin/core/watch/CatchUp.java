package dev.quoin.core.watch;

import dev.quoin.api.host.Agent;
import dev.quoin.core.store.Event;
import dev.quoin.core.store.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Catches up the watches that are behind, which etcd calls unsynced watchers. Each turn of the hub does a bounded
 * amount of this work. Events come from the {@link Ring} of recent revisions if the ring reaches back far enough. Older
 * events come from the revision log, which another agent reads. If a stream is under backpressure, its watches are
 * parked and keep their position. Used by the hub.
 */
final class CatchUp {
    /** The maximum number of queued watches examined per turn, as a multiple of the size of a batch. */
    private static final int EXAMINED_BATCHES = 4;
    /** With at most this many ranges, testing a key against each range is cheaper than an index lookup. */
    private static final int FEW = 8;

    private final Ring ring;
    private final Watchers watchers;
    private final WatchSender outlet;
    private final WatchLimits limits;
    private final LogReader log;
    private final LargeRevisionSender large;
    private final Agent logAgent;
    private final Runnable wake;
    private final Selections selections = new Selections();
    private final List<SharedRevision> stretch = new ArrayList<>();
    /** Watches whose next revision was in the ring when they were added. */
    private final ArrayDeque<Watcher> near = new ArrayDeque<>();
    /**
     * The watches whose next revision is too old to be in the ring. Their events must be read from the revision log.
     */
    private final ArrayDeque<Watcher> far = new ArrayDeque<>();

    private @Nullable CatchUpBatch reading;
    private volatile LogReader.@Nullable Page page;
    /**
     * The ranges that the large revision after {@link #page} did not change. Their watches skip that revision instead
     * of queuing behind the watches that read it. Written before {@code page}.
     */
    private volatile Set<KeyRange> untouched = Set.of();

    CatchUp(
            Ring ring,
            Watchers watchers,
            WatchSender outlet,
            WatchLimits limits,
            LogReader log,
            LargeRevisionSender large,
            Agent logAgent,
            Runnable wake) {
        this.ring = ring;
        this.watchers = watchers;
        this.outlet = outlet;
        this.limits = limits;
        this.log = log;
        this.large = large;
        this.logAgent = logAgent;
        this.wake = wake;
    }

    /** Queues a watch that is behind. */
    void add(Watcher watcher) {
        watchers.setBehind(watcher, Watcher.State.QUEUED);
        (watcher.next >= ring.first() ? near : far).add(watcher);
    }

    /** Parks a watch that is behind until its stream is writable again. */
    void park(Watcher watcher) {
        watchers.setBehind(watcher, Watcher.State.PARKED);
        watcher.stream().parked.add(watcher);
    }

    /** Queues the parked watches of a stream that has become writable. */
    void unpark(WatchStream stream) {
        Watcher watcher;
        while ((watcher = stream.parked.poll()) != null) {
            if (watcher.state == Watcher.State.PARKED) {
                add(watcher);
            }
        }
    }

    /** Does a bounded amount of work. */
    void turn() {
        takePage();
        batchFromLog();
        batchFromRing();
        large.turn(this::settle);
    }

    boolean hasWork() {
        return !near.isEmpty() || (reading == null && !far.isEmpty()) || page != null || large.hasWork();
    }

    private void takePage() {
        LogReader.Page read = page;
        CatchUpBatch batch = reading;
        if (read != null && batch != null) {
            page = null;
            reading = null;
            finish(batch, read);
        }
    }

    private void batchFromLog() {
        if (reading != null) {
            return;
        }
        CatchUpBatch batch = gather(far);
        if (batch != null) {
            reading = batch;
            WatchedKeys interest = new WatchedKeys(batch.members());
            boolean previous = batch.wantsPrevious();
            List<KeyRange> ranges = batch.members().stream().map(Watcher::range).toList();
            // The inbox refuses the task only when the hub is closing.
            logAgent.offer(() -> {
                LogReader.Page read = log.read(batch.from(), interest, previous);
                untouched = read.largeFollows() ? log.untouched(read.through() + 1, ranges) : Set.of();
                page = read;
                wake.run();
            });
        }
    }

    private void batchFromRing() {
        CatchUpBatch batch = gather(near);
        if (batch == null) {
            return;
        }
        long bytes = 0;
        long revision = batch.from();
        while (revision <= ring.last() && stretch.size() < limits.catchUpRevisions() && bytes < limits.catchUpBytes()) {
            SharedRevision next = ring.get(revision++);
            stretch.add(next);
            bytes += next.footprint();
        }
        finish(batch, new LogReader.Page(stretch, revision - 1, false, -1, null));
        stretch.clear();
    }

    /** Returns the next batch of queued watches, or null if none can proceed. */
    private @Nullable CatchUpBatch gather(ArrayDeque<Watcher> queue) {
        CatchUpBatch batch = null;
        for (int left = Math.min(queue.size(), EXAMINED_BATCHES * limits.catchUpWatches()); left > 0; left--) {
            Watcher watcher = queue.remove();
            if (watcher.state != Watcher.State.QUEUED) {
                continue;
            }
            if (!watcher.stream().canSend()) {
                park(watcher);
            } else if (queue == near && watcher.next < ring.first()) {
                far.add(watcher);
            } else if (batch == null) {
                batch = new CatchUpBatch(watcher, limits);
            } else if (!batch.join(watcher)) {
                queue.add(watcher);
            }
        }
        return batch;
    }

    private void finish(CatchUpBatch batch, LogReader.Page read) {
        for (SharedRevision revision : read.revisions()) {
            collect(batch, revision);
        }
        for (Watcher member : batch.members()) {
            if (member.batch == batch) {
                member.batch = null;
                finish(member, read);
            }
        }
        selections.clear();
    }

    private void collect(CatchUpBatch batch, SharedRevision revision) {
        List<Event> events = revision.events();
        for (int i = 0; i < events.size(); i++) {
            byte[] key = events.get(i).key();
            int eventIndex = i;
            if (batch.ranges().size() > FEW) {
                watchers.index().find(key, list -> {
                    if (batch.ranges().contains(list)) {
                        selections.add(list, revision, eventIndex);
                    }
                });
                continue;
            }
            for (WatcherList list : batch.ranges()) {
                if (!list.isEmpty() && list.get(0).range().contains(key)) {
                    selections.add(list, revision, eventIndex);
                }
            }
        }
    }

    private void finish(Watcher member, LogReader.Page read) {
        String failure = read.failure();
        Selection selection = member.peers.selection;
        Delivery delivery = selection == null ? null : selection.of(member);
        if (member.stream().isReserved) {
            park(member);
        } else if (failure != null) {
            outlet.end(member, failure);
        } else if (member.next < read.compacted()) {
            outlet.endCompacted(member);
        } else if (delivery != null && !member.stream().canSend()) {
            park(member);
        } else {
            if (delivery != null) {
                outlet.send(member, delivery, read.through());
            }
            long after = read.through() + 1;
            if (read.largeFollows() && untouched.contains(member.range())) {
                settle(member, after);
            } else if (read.largeFollows() && member.state != Watcher.State.CLOSED && member.next <= after) {
                large.add(member, after);
            } else {
                settle(member, read.through());
            }
        }
    }

    private void settle(Watcher member, long through) {
        if (member.state == Watcher.State.CLOSED) {
            return;
        }
        member.next = Math.max(member.next, through + 1);
        if (member.next > ring.last()) {
            watchers.setLive(member);
        } else {
            add(member);
        }
    }
}
