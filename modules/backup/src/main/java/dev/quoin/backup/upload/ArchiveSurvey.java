package dev.quoin.backup.upload;

import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.History;
import dev.quoin.backup.ObjectStore;
import dev.quoin.backup.Point;
import dev.quoin.backup.Segment;
import dev.quoin.backup.Timeline;
import dev.quoin.backup.upload.TimelineWriter.Head;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The timelines of a cluster ID, as a new leader found them before its read barrier. */
final class ArchiveSurvey {
    private final ObjectStore objects;
    private final List<Entry> newestFirst;
    private final List<Timeline> all;

    /** A timeline. Its head is null if it is unreadable, or if a later timeline has the same history. */
    private record Entry(
            Timeline timeline,
            @Nullable History history,
            @Nullable Head head) {}

    /**
     * The place of a cluster in the archive.
     *
     * @param newest the newest timeline of the cluster's history, or null if the history is new
     * @param head the end of that timeline, or null if it cannot be read
     */
    record Place(
            long historyId,
            @Nullable Timeline newest,
            @Nullable Head head) {}

    private ArchiveSurvey(ObjectStore objects, List<Entry> newestFirst, List<Timeline> all) {
        this.objects = objects;
        this.newestFirst = newestFirst;
        this.all = all;
    }

    static ArchiveSurvey read(ObjectStore objects, long clusterId) throws IOException {
        List<Timeline> all = Timeline.all(objects);
        List<Entry> entries = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        for (Timeline timeline : all.reversed()) {
            if (timeline.clusterId() == clusterId) {
                History history = timeline.history();
                boolean isLast = history == null || seen.add(history.id());
                entries.add(new Entry(timeline, history, isLast ? Head.read(timeline) : null));
            }
        }
        return new ArchiveSurvey(objects, entries, all);
    }

    boolean archiveIsEmpty() {
        return all.isEmpty();
    }

    /** Returns the newest timeline of any cluster, or null if the archive is empty. */
    @Nullable
    Timeline newestOfAll() {
        return all.isEmpty() ? null : all.getLast();
    }

    /** Returns true if the archive has a timeline of this cluster ID, of any history. */
    boolean hasTimelines() {
        return !newestFirst.isEmpty();
    }

    /**
     * Finds the history of a member that has passed a read barrier, and adds the cluster's unmarked timelines to it.
     * Earlier releases record no history.
     *
     * <p>An unmarked timeline is added only if the member's state has reached its end, which the state of a cluster
     * that was founded again has not. Such a cluster may get there later, so a timeline is not considered again once
     * the history has a newer one. Only the buffer can prove or disprove that the timeline is the cluster's own. If it
     * does neither, the timeline is marked as inferred, which protects it from retention.
     *
     * @param defaultId the history ID if no timeline records a current member
     */
    Place locate(BackupSource source, long defaultId) throws IOException {
        long historyId = historyId(source.directories(), defaultId);
        Point applied = applied(source.store());
        Entry newest = null;
        List<Timeline> unmarked = new ArrayList<>();
        for (Entry entry : newestFirst) {
            History history = entry.history();
            Head head = entry.head();
            if (history != null && history.id() == historyId) {
                newest = newest == null ? entry : newest;
                break;
            }
            if (history == null && head != null && hasReached(applied, head.segment())) {
                CommandBuffer.Found found = source.buffer().find(head.segment());
                if (found.position() < 0) {
                    if (!found.lost()) {
                        // This cluster has applied another command at the timeline's last index.
                        continue;
                    }
                    entry.timeline().recordInferred();
                }
                newest = newest == null ? entry : newest;
                unmarked.add(entry.timeline());
            } else if (history == null && head == null && mayBeOwn(entry.timeline(), applied, newest != null)) {
                entry.timeline().recordInferred();
                newest = newest == null ? entry : newest;
                unmarked.add(entry.timeline());
            }
        }
        // Oldest first, so that the next attempt considers the rest after a failure.
        for (Timeline timeline : unmarked.reversed()) {
            for (long directory : source.directories()) {
                timeline.recordHistory(historyId, directory);
            }
        }
        return newest == null
                ? new Place(historyId, null, null)
                : new Place(historyId, newest.timeline(), newest.head());
    }

    /**
     * Returns true if an unmarked timeline with an unreadable head may be this cluster's. Compares the name of its
     * newest base, which needs no key. Every new cluster has reached an empty base, so a cluster without writes also
     * needs a later timeline of its own.
     */
    private boolean mayBeOwn(Timeline timeline, Point applied, boolean ownsLaterTimeline) throws IOException {
        List<Checkpoint> bases = timeline.bases();
        if (bases.isEmpty()) {
            return ownsLaterTimeline;
        }
        Checkpoint base = bases.getLast();
        return (ownsLaterTimeline || applied.revision() > Store.FIRST_REVISION)
                && hasReached(applied, base.point())
                && !objects.isEncryptedWithoutKeys(timeline.baseName(base));
    }

    private long historyId(Set<Long> directories, long defaultId) {
        for (Entry entry : newestFirst) {
            History history = entry.history();
            if (history != null && !Collections.disjoint(history.directories(), directories)) {
                return history.id();
            }
        }
        return defaultId;
    }

    private static Point applied(Store store) {
        Store.Pinned pinned = store.pin();
        try (StoreView view = pinned.view()) {
            return new Point(pinned.appliedIndex(), view.revision(), 0);
        }
    }

    private static boolean hasReached(Point applied, Segment last) {
        // A timeline without commands ends at its base.
        Point end = Checkpoint.parse(last.base())
                .map(base -> last.end().orLater(base.point()))
                .orElse(last.end());
        return hasReached(applied, end);
    }

    private static boolean hasReached(Point applied, Point end) {
        return applied.index() >= end.index() && applied.revision() >= end.revision();
    }
}
