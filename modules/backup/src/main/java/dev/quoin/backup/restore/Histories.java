package dev.quoin.backup.restore;

import dev.quoin.backup.History;
import dev.quoin.core.store.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses among the histories of an archive. A tool never guesses between two histories that hold data. */
public final class Histories {
    /** The time in a timeline's name is rounded down to this. */
    private static final long NAME_RESOLUTION_MILLIS = 1000;

    /** A history that ran for this long may have been in real use. */
    private static final Duration SHORT_HISTORY_LIMIT = Duration.ofHours(1);

    private Histories() {}

    /**
     * Omits the histories that have no base or no write, unless all are like that. Members that have lost all their
     * volumes found such a history when they restart, and it must not hide the real backup.
     */
    static List<TimelineRange> withData(List<TimelineRange> ranges, Consumer<String> warnings) {
        Set<String> names = ranges.stream()
                .filter(range -> range.problem() != null
                        || !range.bases().isEmpty() && range.end().revision() > Store.FIRST_REVISION)
                .map(TimelineRange::historyName)
                .collect(Collectors.toSet());
        List<TimelineRange> kept = new ArrayList<>();
        for (TimelineRange range : ranges) {
            if (names.isEmpty() || names.contains(range.historyName())) {
                kept.add(range);
            } else {
                warnings.accept("ignoring timeline " + range.timeline().name() + ", which "
                        + (range.bases().isEmpty() ? "has no complete base" : "is that of another, empty cluster"));
            }
        }
        return kept;
    }

    /** Returns the newest timeline of each history that has a base, or that should have one. */
    public static List<TimelineRange> newestOfEach(List<TimelineRange> ranges) {
        Map<String, TimelineRange> newest = new LinkedHashMap<>();
        for (TimelineRange range : ranges) {
            if (!range.bases().isEmpty() || range.problem() != null) {
                newest.merge(
                        range.historyName(),
                        range,
                        (one, other) -> one.end().time() > other.end().time() ? one : other);
            }
        }
        return List.copyOf(newest.values());
    }

    /**
     * Returns the timelines of the only history that no restore has superseded.
     *
     * @throws AmbiguousTimelineException if there are several such histories
     */
    public static List<TimelineRange> requireOne(List<TimelineRange> ranges) throws IOException {
        List<TimelineRange> current = current(ranges);
        List<TimelineRange> newest = newestOfEach(current);
        if (newest.size() > 1) {
            throw new AmbiguousTimelineException("the archive holds several histories", newest);
        }
        return current;
    }

    /** Omits the histories that a restore has superseded. */
    public static List<TimelineRange> current(List<TimelineRange> ranges) {
        Map<String, List<TimelineRange>> histories = byHistory(ranges);
        Set<String> superseded = new HashSet<>(abandoned(ranges));
        histories.forEach((name, parent) -> {
            if (histories.values().stream().anyMatch(child -> supersedes(child, parent))) {
                superseded.add(name);
            }
        });
        return ranges.stream()
                .filter(range -> !superseded.contains(range.historyName()))
                .toList();
    }

    /**
     * Returns true if one history was restored from another, which had ended by then. A parent that continued is still
     * in use, and the child is only a copy, as in a trial restore.
     */
    private static boolean supersedes(List<TimelineRange> child, List<TimelineRange> parent) {
        return endedBefore(parent, child) && child.stream().anyMatch(range -> isChild(range.history(), parent));
    }

    /**
     * Returns the names of the short histories that were founded after a cluster was lost, and that ended before it was
     * restored. By restoring the lost cluster, the operator has decided against them.
     */
    static Set<String> abandoned(List<TimelineRange> ranges) {
        Map<String, List<TimelineRange>> histories = byHistory(ranges);
        Set<String> names = new HashSet<>();
        for (List<TimelineRange> parent : histories.values()) {
            for (List<TimelineRange> child : histories.values()) {
                if (supersedes(child, parent)) {
                    histories.forEach((name, other) -> {
                        if (!other.equals(parent)
                                && isFoundedAndIntact(other)
                                && isShort(other)
                                && endedBefore(parent, other)
                                && endedBefore(other, child)) {
                            names.add(name);
                        }
                    });
                }
            }
        }
        return names;
    }

    /** Returns true if a history did not begin with a restore, and no damage hides its end. */
    private static boolean isFoundedAndIntact(List<TimelineRange> ranges) {
        return ranges.stream().allMatch(range -> range.damage() == null)
                && ranges.stream()
                        .map(TimelineRange::history)
                        .allMatch(history -> history != null && history.restore() == null);
    }

    private static boolean isShort(List<TimelineRange> ranges) {
        long limit = began(ranges) + SHORT_HISTORY_LIMIT.toMillis();
        return ranges.stream().allMatch(range -> range.end().time() < limit);
    }

    private static long began(List<TimelineRange> ranges) {
        return ranges.stream()
                .mapToLong(range -> range.timeline().started())
                .min()
                .orElseThrow();
    }

    private static boolean endedBefore(List<TimelineRange> earlier, List<TimelineRange> later) {
        long began = began(later);
        return earlier.stream().allMatch(range -> range.end().time() < began + NAME_RESOLUTION_MILLIS);
    }

    private static Map<String, List<TimelineRange>> byHistory(List<TimelineRange> ranges) {
        return ranges.stream().collect(Collectors.groupingBy(TimelineRange::historyName));
    }

    private static boolean isChild(@Nullable History history, List<TimelineRange> parent) {
        return history != null
                && parent.stream().anyMatch(range -> history.isChildOf(range.timeline(), range.history()));
    }

    /**
     * Returns the timelines of the history to which a running member belongs. If none records the member, returns those
     * that record no history, because the leader may run an earlier release.
     *
     * @param directoryId the member's data directory ID, or null if it reports none
     * @throws IOException if all timelines belong to other histories, or if the member's history is unknown and there
     *     are several
     */
    public static List<TimelineRange> ofMember(List<TimelineRange> ranges, @Nullable Long directoryId)
            throws IOException {
        if (directoryId == null) {
            if (newestOfEach(ranges).size() > 1) {
                throw new AmbiguousTimelineException("the archive holds several histories", ranges);
            }
            return ranges;
        }
        Set<String> own = new HashSet<>();
        for (TimelineRange range : ranges) {
            History history = range.history();
            if (history != null && history.directories().contains(directoryId)) {
                own.add(range.historyName());
            }
        }
        List<TimelineRange> found = ranges.stream()
                .filter(range -> own.isEmpty() ? range.history() == null : own.contains(range.historyName()))
                .toList();
        if (found.isEmpty()) {
            throw new AmbiguousTimelineException(
                    "the backup was written by cluster "
                            + Long.toHexString(ranges.getLast().timeline().clusterId())
                            + " in another history than this cluster's",
                    ranges);
        }
        return found;
    }

    /** Returns one line for each timeline, which starts with the flag that selects it. */
    public static String describe(List<TimelineRange> ranges) {
        return describe("--", "", ranges);
    }

    static String describe(String prefix, String suffix, List<TimelineRange> ranges) {
        return ranges.stream()
                .map(range -> "\n  " + prefix + "timeline=" + range.timeline().name() + suffix + "  # "
                        + range.historyName() + ", "
                        + (range.bases().isEmpty() ? "no base" : range.start() + " to " + range.end())
                        + (range.problem() == null ? "" : "; " + range.problem()))
                .collect(Collectors.joining());
    }
}
