package dev.quoin.backup.restore;

import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.DamagedObjectException;
import dev.quoin.backup.History;
import dev.quoin.backup.ObjectStore;
import dev.quoin.backup.Point;
import dev.quoin.backup.Segment;
import dev.quoin.backup.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The points that a timeline offers, according to its listing and its last segment.
 *
 * @param history the history, or null if the timeline records none and none can be inferred
 * @param bases the bases, oldest first
 * @param lastSegment the number of the last segment that was written, even if it is now missing
 * @param end the latest point that is known to be in the timeline
 * @param origin the reason why the timeline was started
 * @param damage describes a problem that hides the timeline's real end, or is null
 * @param missingBase the object name of a base that the last segment names but that does not exist, or null
 */
public record TimelineRange(
        Timeline timeline,
        @Nullable History history,
        List<Checkpoint> bases,
        long lastSegment,
        Point end,
        String origin,
        @Nullable String damage,
        @Nullable String missingBase) {
    /** The number of damaged segments at the end after which the search for an intact one stops. */
    private static final int MAX_DAMAGED = 100;

    /** Reads the ranges of all timelines, oldest first. */
    public static List<TimelineRange> all(ObjectStore objects) throws IOException {
        List<TimelineRange> ranges = new ArrayList<>();
        Map<Long, TimelineRange> lastOfCluster = new HashMap<>();
        for (Timeline timeline : Timeline.all(objects)) {
            TimelineRange range = of(timeline).following(lastOfCluster.get(timeline.clusterId()));
            if (!range.bases.isEmpty()) {
                lastOfCluster.put(timeline.clusterId(), range);
            }
            ranges.add(range);
        }
        ranges.sort(Comparator.comparingLong(range -> range.start().time()));
        return ranges;
    }

    /**
     * Infers the history of a timeline that an earlier release wrote after a downgrade. Its leader must have found a
     * gap and no contradiction, and must have had at least the state at which the previous timeline ends. A cluster
     * that was founded again or restored starts at a lower index.
     */
    private TimelineRange following(@Nullable TimelineRange previous) {
        if (history != null || previous == null || previous.history == null || previous.damage != null) {
            return this;
        }
        if (!origin.startsWith("gap:")
                || start().index() < previous.end.index()
                || start().revision() < previous.end.revision()) {
            return this;
        }
        History known = previous.history;
        History inferred = new History(known.id(), known.directories(), true, known.restore());
        return new TimelineRange(timeline, inferred, bases, lastSegment, end, origin, damage, missingBase);
    }

    private static TimelineRange of(Timeline timeline) throws IOException {
        // List the bases first, so that the segments include them even if the uploader is running.
        List<Checkpoint> bases = timeline.bases();
        List<String> problems = new ArrayList<>();
        long last = -1;
        try {
            last = timeline.recordedHead();
        } catch (DamagedObjectException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        // Retention deletes the head of an ended timeline before its bases.
        boolean expectsBase = last >= 0;
        long existing = timeline.lastExisting();
        if (existing < last) {
            problems.add("backup object " + timeline.segmentName(last) + " is missing");
        }
        Segment head = lastIntact(timeline, existing, problems);
        List<Checkpoint> basesNow = timeline.bases();
        Point end = head == null ? new Point(0, 0, timeline.started()) : head.end();
        last = Math.max(last, existing);
        if (!bases.isEmpty()) {
            end = end.orLater(bases.getLast().point());
            last = Math.max(last, bases.getLast().segment());
        }
        String missingBase = Checkpoint.parse(head != null && expectsBase ? head.base() : "")
                .filter(named -> basesNow.stream().allMatch(base -> base.segment() < named.segment()))
                .map(timeline::baseName)
                .orElse(null);
        return new TimelineRange(
                timeline,
                timeline.history(),
                bases,
                last,
                end,
                head == null ? "" : head.origin(),
                problems.isEmpty() ? null : problems.getFirst(),
                missingBase);
    }

    private static @Nullable Segment lastIntact(Timeline timeline, long last, List<String> problems)
            throws IOException {
        for (long number = last; number >= 0 && number > last - MAX_DAMAGED; number--) {
            try {
                return timeline.segment(number).header();
            } catch (DamagedObjectException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return null;
    }

    /** Returns the earliest restorable point. If the timeline has no base, returns its start. */
    public Point start() {
        return bases.isEmpty()
                ? new Point(0, 0, timeline.started())
                : bases.getFirst().point();
    }

    /** Names the history. Timelines that record none count as one history for each cluster ID. */
    public String historyName() {
        return history == null
                ? "unrecorded history of cluster " + Long.toHexString(timeline.clusterId())
                : "history " + HexFormat.of().toHexDigits(history.id());
    }

    /** Describes the damage or the missing base. Returns null if neither was found. */
    public @Nullable String problem() {
        return damage != null || missingBase == null ? damage : "backup object " + missingBase + " is missing";
    }
}
