package dev.quoin.consensus.raft.wal;

import dev.quoin.consensus.raft.algorithm.log.Storage;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory index of the log: its range, terms, approximate file positions, and a cache of the newest entries. The
 * log thread writes it while other threads read it, so every method is synchronized and short.
 */
final class LogIndex {
    /**
     * The spacing of {@link Point}s in a segment, in bytes. A read scans at most this many bytes, plus one record,
     * before it reaches its entry.
     */
    static final int POINT_SPACING = 16 << 10;

    private final List<Point> points = new ArrayList<>();
    private final TermRuns terms = new TermRuns();
    private final NavigableSet<Long> confChanges = new TreeSet<>();
    private final EntryCache cache;
    private StartMark start = StartMark.BEGINNING;
    private long last;

    /**
     * The file position of an entry. Only some entries have a point. The entries between one point and the next are
     * stored consecutively in the same segment.
     *
     * @param index the entry's index
     * @param segment the segment that holds the entry
     * @param position the offset of the entry's record
     * @param crcBefore the checksum of the previous record
     */
    record Point(long index, OpenSegment segment, long position, int crcBefore) {}

    /** A range of entries in one segment, from a point to an exclusive end index. */
    record Range(Point from, long endIndex) {}

    LogIndex(long cacheBytes) {
        cache = new EntryCache(cacheBytes);
    }

    /** Starts recovery at the first index of the oldest segment. */
    synchronized void beginAt(long firstIndex) {
        last = firstIndex - 1;
        cache.clear(firstIndex);
    }

    synchronized StartMark start() {
        return start;
    }

    synchronized long lastIndex() {
        return last;
    }

    synchronized long term(long index) {
        if (index == start.index()) {
            return start.term();
        }
        return index > start.index() && index <= last ? terms.termAt(index) : Storage.UNKNOWN_TERM;
    }

    synchronized boolean hasConfChange(long from, long end) {
        Long next = confChanges.ceiling(from);
        return next != null && next < end;
    }

    /** Records a written entry. It replaces any existing entries at or after its index. */
    synchronized void placed(long index, long term, EntryType type, @Nullable Point point) {
        override(index);
        if (type.changesMembership()) {
            confChanges.add(index);
        }
        if (point != null) {
            points.add(point);
        }
        terms.put(index, term);
        last = index;
    }

    /** Records and caches written entries. They replace any existing entries at or after the index of the first one. */
    synchronized void placed(List<Entry> entries, List<Point> newPoints) {
        override(entries.getFirst().index());
        points.addAll(newPoints);
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            terms.put(entry.index(), entry.term());
            if (entry.type().changesMembership()) {
                confChanges.add(entry.index());
            }
        }
        last = entries.getLast().index();
        cache.add(entries);
    }

    /** Moves the start of the log. */
    synchronized void startAt(StartMark mark) {
        if (mark.replaces() || mark.index() > last) {
            points.clear();
            confChanges.clear();
            last = mark.index();
            cache.clear(mark.index() + 1);
        }
        start = mark;
        terms.dropBefore(mark.index());
        confChanges.headSet(mark.index(), true).clear();
        cache.dropBefore(mark.index() + 1);
    }

    /** Evicts the entries up to an index from the cache. They remain in the log. */
    synchronized void uncache(long upTo) {
        cache.dropBefore(upTo + 1);
    }

    /** Drops the points of a removed segment and of all earlier segments. */
    synchronized void dropped(OpenSegment segment) {
        int gone = 0;
        while (gone < points.size() && points.get(gone).segment.sequence() <= segment.sequence()) {
            gone++;
        }
        points.subList(0, gone).clear();
    }

    /** Returns the lowest index that has a file position, for a check after recovery. */
    synchronized long lowestPoint() {
        return points.isEmpty() ? last + 1 : points.getFirst().index;
    }

    /** Returns the file range to read for an entry, or null if the entry is cached. */
    synchronized @Nullable Range locate(long index, long end) {
        if (cache.holds(index)) {
            return null;
        }
        int floor = floor(index);
        long next = floor + 1 < points.size() ? points.get(floor + 1).index : last + 1;
        return new Range(points.get(floor), Math.min(next, end));
    }

    /** Adds cached entries to a list, up to a size limit. Returns the remaining byte budget. */
    synchronized long addCached(long from, long end, long bytesLeft, List<Entry> target) {
        for (long index = from; index < end && cache.holds(index); index++) {
            Entry entry = cache.get(index);
            bytesLeft -= entry.encodedSize();
            if (bytesLeft < 0 && !target.isEmpty()) {
                return bytesLeft;
            }
            target.add(entry);
        }
        return bytesLeft;
    }

    private void override(long index) {
        while (!confChanges.isEmpty() && confChanges.last() >= index) {
            confChanges.pollLast();
        }
        while (!points.isEmpty() && points.getLast().index >= index) {
            points.removeLast();
        }
    }

    private int floor(long index) {
        int low = 0;
        int high = points.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (points.get(middle).index <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        if (high < 0 || points.get(low).index > index) {
            throw new IllegalStateException("index " + index + " precedes the first index of the log");
        }
        return low;
    }
}
