package dev.quoin.backup.restore;

import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.DamagedObjectException;
import dev.quoin.backup.Point;
import dev.quoin.backup.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A part of a timeline that starts at a readable base and lacks no segment.
 *
 * @param bases the number of readable bases in the part
 */
public record CheckedRange(Point start, Point end, int bases) {
    /**
     * Splits a timeline at its missing segments and missing keys. Lists all segments, and opens all bases.
     *
     * @param problems receives a line for each unreadable base and each gap
     */
    public static List<CheckedRange> of(TimelineRange range, Consumer<String> problems) throws IOException {
        Timeline timeline = range.timeline();
        List<Checkpoint> bases = readableBases(range, problems);
        List<CheckedRange> parts = new ArrayList<>();
        int first = 0;
        while (first < bases.size()) {
            long missing = timeline.firstMissing(bases.get(first).segment(), range.lastSegment());
            long unreadable = firstUnreadable(range, bases, bases.get(first));
            boolean unopened = unreadable >= 0 && (missing < 0 || unreadable < missing);
            missing = unopened ? unreadable : missing;
            int next = first + 1;
            while (next < bases.size() && (missing < 0 || bases.get(next).segment() <= missing)) {
                next++;
            }
            Point end = range.end();
            if (missing >= 0) {
                if (timeline.startsAfter(bases.get(first))) {
                    // Retention has deleted the base since it was listed.
                    first++;
                    continue;
                }
                problems.accept("backup object " + timeline.segmentName(missing)
                        + (unopened ? " is damaged, or needs another key" : " is missing"));
                end = bases.get(next - 1).point();
                try {
                    end = reachedBefore(timeline, bases.get(next - 1), missing);
                } catch (DamagedObjectException e) {
                    problems.accept(String.valueOf(e.getMessage()));
                }
            }
            parts.add(new CheckedRange(bases.get(first).point(), end, next - first));
            first = next;
        }
        return parts;
    }

    /**
     * Returns the first of the unreadable segments that lead up to an unreadable base after {@code from}, or -1. A
     * leader uploads a base whenever the key changes, so a missing key shows there.
     */
    private static long firstUnreadable(TimelineRange range, List<Checkpoint> readable, Checkpoint from)
            throws IOException {
        for (Checkpoint base : range.bases()) {
            if (!readable.contains(base)) {
                long number = base.segment();
                while (number >= from.segment() && !isReadable(range.timeline(), number)) {
                    number--;
                }
                if (number < base.segment()) {
                    return number + 1;
                }
            }
        }
        return -1;
    }

    private static boolean isReadable(Timeline timeline, long segment) throws IOException {
        try {
            timeline.segment(segment);
            return true;
        } catch (DamagedObjectException e) {
            return false;
        }
    }

    private static List<Checkpoint> readableBases(TimelineRange range, Consumer<String> problems) throws IOException {
        List<Checkpoint> readable = new ArrayList<>();
        for (Checkpoint base : range.bases()) {
            try {
                range.timeline().requireReadable(base);
                readable.add(base);
            } catch (DamagedObjectException e) {
                if (!range.timeline().startsAfter(base)) {
                    problems.accept(String.valueOf(e.getMessage()));
                }
            }
        }
        return readable;
    }

    /** Returns the point that a replay from a base reaches before a segment. */
    static Point reachedBefore(Timeline timeline, Checkpoint base, long segment) throws IOException {
        return segment == base.segment()
                ? base.point()
                : timeline.segment(segment - 1).end().orLater(base.point());
    }
}
