package dev.quoin.core.history;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Facts about a member's applied entries. Two members with one history never contradict each other, whichever facts
 * each of them has kept. Immutable.
 */
public final class HistorySummary {
    /** The summary of a member that knows nothing about its entries. */
    public static final HistorySummary EMPTY = new HistorySummary(0, List.of(), new TreeMap<>());

    /** The number of terms that a peer gets. It compares them with all terms that it has kept. */
    private static final int SENT_TERMS = 3;

    private final long start;
    private final List<TermSpan> terms;
    private final NavigableMap<Long, Long> checksums;

    /**
     * Creates a summary.
     *
     * @param start the index after which the checksums begin
     * @param terms in ascending order
     * @param checksums by index, the sum of the hashes of the entries from {@code start} to that index
     */
    HistorySummary(long start, List<TermSpan> terms, NavigableMap<Long, Long> checksums) {
        this.start = start;
        this.terms = terms;
        this.checksums = checksums;
    }

    /** Returns true if the two members have applied different entries at some index. */
    public boolean contradicts(HistorySummary other) {
        return terms.stream().anyMatch(other::contradicts) || hasOtherChecksum(other);
    }

    private boolean contradicts(TermSpan span) {
        return terms.stream().anyMatch(span::contradicts);
    }

    /** Checksums with different starts differ by a constant, which the first common index reveals. */
    private boolean hasOtherChecksum(HistorySummary other) {
        Long offset = start == other.start ? Long.valueOf(0) : null;
        for (Map.Entry<Long, Long> own : checksums.entrySet()) {
            Long theirs = other.checksums.get(own.getKey());
            if (theirs != null) {
                long difference = own.getValue() - theirs;
                if (offset != null && offset != difference) {
                    return true;
                }
                offset = difference;
            }
        }
        return false;
    }

    /** Returns the part that a periodic report carries. */
    public HistorySummary recent() {
        return new HistorySummary(start, latestTerms(), checksums);
    }

    /** Returns the part that fits into a handshake. */
    public HistorySummary brief() {
        return new HistorySummary(
                start, latestTerms(), checksums.isEmpty() ? checksums : checksums.tailMap(checksums.lastKey(), true));
    }

    private List<TermSpan> latestTerms() {
        return terms.subList(Math.max(0, terms.size() - SENT_TERMS), terms.size());
    }

    /** Returns the size of the encoding. */
    public int bytes() {
        return Long.BYTES + 2 + terms.size() * TermSpan.BYTES + checksums.size() * 2 * Long.BYTES;
    }

    /** Encodes the summary. */
    public ByteBuffer writeTo(ByteBuffer target) {
        target.putLong(start).put((byte) terms.size());
        terms.forEach(span -> span.writeTo(target));
        target.put((byte) checksums.size());
        checksums.forEach((index, sum) -> target.putLong(index).putLong(sum));
        return target;
    }

    /**
     * Decodes a summary.
     *
     * @throws java.nio.BufferUnderflowException if it is truncated
     */
    public static HistorySummary read(ByteBuffer source) {
        long start = source.getLong();
        List<TermSpan> terms = new ArrayList<>();
        for (int left = Byte.toUnsignedInt(source.get()); left > 0; left--) {
            terms.add(TermSpan.read(source));
        }
        NavigableMap<Long, Long> checksums = new TreeMap<>();
        for (int left = Byte.toUnsignedInt(source.get()); left > 0; left--) {
            checksums.put(source.getLong(), source.getLong());
        }
        return new HistorySummary(start, terms, checksums);
    }
}
