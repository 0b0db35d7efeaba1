package dev.quoin.backup.restore;

import static dev.quoin.backup.restore.Histories.describe;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.host.Host;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.CommandCursor;
import dev.quoin.backup.DamagedObjectException;
import dev.quoin.backup.History;
import dev.quoin.backup.Point;
import dev.quoin.backup.Segment;
import dev.quoin.backup.Timeline;
import dev.quoin.core.etcdformat.Backup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A target that is resolved to an exact point. Resolving never falls back to an earlier point.
 *
 * @param bases the bases from which the point can be reached, newest first
 * @param lastSegment the last segment that is needed
 * @param warnings facts that the operator should know before relying on the point
 */
public record RestorePlan(
        Timeline timeline, Point point, List<Checkpoint> bases, long lastSegment, List<String> warnings) {
    private static final long HAND_OVER_MILLIS = 5000;

    /**
     * Resolves a target.
     *
     * @param ranges the timelines to choose from
     * @throws IOException if no timeline or more than one has the target, or if a needed object is damaged
     */
    public static RestorePlan of(List<TimelineRange> ranges, Target target) throws IOException {
        List<String> notes = new ArrayList<>();
        List<TimelineRange> candidates = Histories.withData(ranges, notes::add);
        RestorePlan plan = select(candidates, target);
        requireNoFork(candidates, plan);
        String chosen = plan.timeline().name();
        if (Histories.current(candidates).stream()
                .noneMatch(range -> range.timeline().name().equals(chosen))) {
            notes.add("the point is in timeline " + chosen + ", from before the cluster was restored; see backup list");
        }
        Set<String> abandoned = Histories.abandoned(candidates);
        for (TimelineRange range : candidates) {
            if (abandoned.contains(range.historyName())) {
                notes.add("ignoring timeline " + range.timeline().name()
                        + " of a cluster that ran only between the loss of the data and its restore");
            }
            History history = range.history();
            if (history != null && history.inferred()) {
                notes.add("timeline " + range.timeline().name() + " was written without a history ID, and may belong"
                        + " to another cluster with the same flags; see backup list");
            }
        }
        return plan.checked(notes);
    }

    /** Returns this plan from its first readable base on, after checking that no needed segment is missing. */
    private RestorePlan checked(List<String> notes) throws IOException {
        List<String> all = new ArrayList<>(notes);
        all.addAll(warnings);
        int first = 0;
        while (true) {
            try {
                timeline.requireReadable(bases.get(first));
                break;
            } catch (DamagedObjectException e) {
                first++;
                if (first == bases.size()) {
                    throw e;
                }
                all.add(e.getMessage() + "; starting from an older base");
            }
        }
        Checkpoint base = bases.get(first);
        long missing = timeline.firstMissing(base.segment(), lastSegment);
        if (missing >= 0 && CheckedRange.reachedBefore(timeline, base, missing).index() < point.index()) {
            throw new DamagedObjectException(
                    timeline.segmentName(missing), "is missing; backup list shows the points that can be restored");
        }
        return new RestorePlan(timeline, point, bases.subList(first, bases.size()), lastSegment, all);
    }

    /**
     * Reads every object that a restore needs, and checks its checksum and its link to the previous one.
     *
     * @param problems receives a line for each damaged base that a restore would skip
     * @return the base from which a restore would start
     */
    public Checkpoint readObjects(Host host, Consumer<String> problems) throws IOException {
        Checkpoint base = firstIntactBase(problems);
        try (SegmentChain chain = new SegmentChain(host, timeline, base, lastSegment)) {
            long reached = base.point().index();
            while (reached < point.index()) {
                Segment segment = chain.next();
                if (segment == null) {
                    throw new IOException("timeline " + timeline.name() + " ends before " + point);
                }
                reached = Math.max(reached, segment.end().index());
            }
        }
        return base;
    }

    private Checkpoint firstIntactBase(Consumer<String> problems) throws IOException {
        for (Checkpoint base : bases.subList(0, bases.size() - 1)) {
            try {
                timeline.requireIntact(base);
                return base;
            } catch (DamagedObjectException e) {
                problems.accept(e.getMessage() + "; starting from an older base");
            }
        }
        timeline.requireIntact(bases.getLast());
        return bases.getLast();
    }

    /** Returns the ID that a cluster records as its parent if it is restored to this point. */
    public long historyId() throws IOException {
        History history = timeline.history();
        return history == null ? timeline.clusterId() : history.idAsParent();
    }

    /** Returns the position of the last hash that a replay from a base passes, if there is one. */
    public Optional<Checkpoint> lastHash(Checkpoint base) throws IOException {
        return timeline.hashes().reversed().stream()
                .filter(at -> at.segment() >= base.segment()
                        && at.point().index() >= base.point().index()
                        && at.point().index() <= point.index())
                .findFirst();
    }

    private static RestorePlan select(List<TimelineRange> ranges, Target target) throws IOException {
        if (ranges.isEmpty()) {
            throw new IOException("the archive holds no backup");
        }
        if (target.kind() == Target.Kind.LATEST) {
            return latest(Histories.requireOne(ranges));
        }
        List<TimelineRange> matches = ranges.stream()
                .filter(range -> !range.bases().isEmpty()
                        && target.compare(range.start()) <= 0
                        && target.compare(range.end()) >= 0)
                .toList();
        if (matches.isEmpty()) {
            throw new IOException(target + " is not in the archive, which has:" + describe(ranges));
        }
        List<TimelineRange> histories = Histories.newestOfEach(Histories.current(ranges));
        if (histories.size() > 1
                || Histories.abandoned(ranges).contains(matches.getFirst().historyName())) {
            // The only match may be in a cluster that was founded after all data was lost.
            List<TimelineRange> choices = new ArrayList<>(matches);
            histories.stream()
                    .filter(other -> matches.stream()
                            .noneMatch(match -> match.historyName().equals(other.historyName())))
                    .forEach(choices::add);
            throw new AmbiguousTimelineException("the archive holds several histories", choices);
        }
        if (matches.size() > 1) {
            throw new AmbiguousTimelineException(target + " is in several timelines", matches);
        }
        return within(matches.getFirst(), target);
    }

    private static RestorePlan latest(List<TimelineRange> ranges) throws IOException {
        List<String> warnings = new ArrayList<>();
        List<TimelineRange> newestFirst = ranges.stream()
                .sorted(Comparator.comparingLong(range -> -range.end().time()))
                .toList();
        for (TimelineRange range : newestFirst) {
            if (range.damage() != null || range.bases().isEmpty() && range.missingBase() != null) {
                throw new IOException(
                        range.problem() + "; to restore an earlier point, name it explicitly:" + describe(ranges));
            }
            if (range.bases().isEmpty()) {
                warnings.add("timeline " + range.timeline().name() + " is newer, but has no complete base");
                continue;
            }
            requireNoOverlap(range, ranges);
            for (TimelineRange other : ranges) {
                String name = other.timeline().name();
                if (other.damage() != null) {
                    warnings.add("the end of timeline " + name + " is unknown: " + other.damage());
                }
                if (other.end().revision() > range.end().revision()
                        && !other.bases().isEmpty()) {
                    String higher = "the older timeline " + name + " reaches a higher revision, "
                            + other.end().revision();
                    if (range.history() == null || isProvenPair(range, other)) {
                        throw new AmbiguousTimelineException(
                                higher + ", and may be another history", List.of(other, range));
                    }
                    warnings.add(higher);
                }
            }
            return new RestorePlan(
                    range.timeline(), range.end(), range.bases().reversed(), range.lastSegment(), warnings);
        }
        throw new IOException("the archive has no complete base:" + describe(ranges));
    }

    private static void requireNoOverlap(TimelineRange newest, List<TimelineRange> ranges) throws IOException {
        List<TimelineRange> concurrent = ranges.stream()
                .filter(range -> range == newest
                        || !range.bases().isEmpty()
                                && range.end().time() > newest.start().time()
                                && !handedOver(range, newest))
                .toList();
        if (concurrent.size() > 1) {
            throw new AmbiguousTimelineException("several timelines were written at the same time", concurrent);
        }
    }

    /**
     * Refuses a point after the time from which two clusters wrote to its history. One of them ran on copies of the
     * other's data directories, and any later timeline may belong to either.
     */
    private static void requireNoFork(List<TimelineRange> ranges, RestorePlan plan) throws IOException {
        TimelineRange chosen = ranges.stream()
                .filter(range -> range.timeline().name().equals(plan.timeline().name()))
                .findFirst()
                .orElseThrow();
        List<TimelineRange> related = ranges.stream()
                .filter(range -> !range.bases().isEmpty() && isProvenPair(range, chosen))
                .toList();
        for (TimelineRange later : related) {
            for (TimelineRange earlier : related) {
                if (earlier.timeline().started() < later.timeline().started()
                        && earlier.end().time() - later.start().time() > HAND_OVER_MILLIS
                        && plan.point().time() >= later.start().time()) {
                    throw new AmbiguousTimelineException(
                            "two copies of the cluster have written to the archive at the same time",
                            Stream.of(earlier, later, chosen).distinct().toList());
                }
            }
        }
    }

    /** Returns true if two timelines have the same history, and neither was added to it without proof. */
    private static boolean isProvenPair(TimelineRange one, TimelineRange other) {
        History first = one.history();
        History second = other.history();
        return first != null && second != null && first.id() == second.id() && !first.inferred() && !second.inferred();
    }

    /** Returns true if two timelines overlap only because a stopping leader uploaded its last commands. */
    private static boolean handedOver(TimelineRange earlier, TimelineRange later) {
        return earlier.timeline().started() < later.timeline().started()
                && earlier.end().time() - later.start().time() <= HAND_OVER_MILLIS
                && earlier.end().index() <= later.end().index()
                && earlier.end().revision() <= later.end().revision();
    }

    private static RestorePlan within(TimelineRange range, Target target) throws IOException {
        // A base that has the wanted revision may also have later commands, such as the deletion of a user.
        int limit = target.kind() == Target.Kind.REVISION ? -1 : 0;
        List<Checkpoint> bases = range.bases().reversed().stream()
                .filter(base -> target.compare(base.point()) <= limit)
                .toList();
        if (bases.isEmpty()) {
            bases = List.of(range.bases().getFirst());
        }
        Checkpoint base = bases.getFirst();
        if (target.compare(base.point()) == 0) {
            return new RestorePlan(range.timeline(), base.point(), bases, range.lastSegment(), List.of());
        }
        long number = search(range.timeline(), base.segment(), range.lastSegment(), target);
        Segment segment = range.timeline().segment(number);
        Point point = segment.start();
        for (CommandCursor cursor = segment.commands(); cursor.next() && target.compare(cursor.point()) <= 0; ) {
            point = cursor.point();
            if (target.kind() == Target.Kind.REVISION && target.compare(point) == 0) {
                break;
            }
        }
        point = point.orLater(base.point());
        if (target.kind() == Target.Kind.INDEX) {
            point = new Point(target.value(), point.revision(), point.time());
        }
        return new RestorePlan(range.timeline(), point, bases, number, List.of());
    }

    /**
     * Returns the first segment that reaches the target. A damaged segment counts as reaching it. The result is then
     * damaged only if the restore needs a damaged segment.
     */
    private static long search(Timeline timeline, long first, long last, Target target) throws IOException {
        long low = first;
        long high = last;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (endsBefore(timeline, middle, target)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static boolean endsBefore(Timeline timeline, long number, Target target) throws IOException {
        try {
            return target.compare(timeline.segment(number).end()) < 0;
        } catch (DamagedObjectException e) {
            return false;
        }
    }

    /**
     * Derives the ID of a cluster that is restored to this point. Members that were restored to different points get
     * different cluster IDs, so they reject each other instead of diverging silently.
     */
    public long clusterId(long usualId, long bumpRevision) {
        String identity = usualId + " " + timeline.name() + " " + point.index() + " " + bumpRevision;
        return ByteBuffer.wrap(Backup.sha256().digest(identity.getBytes(US_ASCII)))
                .getLong();
    }
}
