package dev.quoin.core.history;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.Tables;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a running checksum of the applied entries, and the spans of their latest terms. Both are stored with the state,
 * so a snapshot carries them. See docs/internals/copies.md.
 *
 * <p>Invariant: every fact describes the entries of the current state. If the state has moved beyond the stored rows,
 * as after a crash within a large request, their spans still hold but the checksum starts again.
 *
 * <p>The apply thread updates this object. Any thread may call {@link #summary}.
 */
public final class AppliedHistory {
    /** The content of an entry that has none, or whose bytes an export to etcd or an import may have changed. */
    public static final long NO_CONTENT = 0;

    private static final byte[] CHECKSUM_ROW = "applied_checksum".getBytes(US_ASCII);
    private static final byte[] TERMS_ROW = "applied_terms".getBytes(US_ASCII);
    private static final byte VERSION = 1;
    private static final int CHECKSUM_BYTES = 1 + 2 * Long.BYTES + TermSpan.BYTES;
    private static final int KEPT_TERMS = 128;

    /** The term of founding entries and restored states. Tools differ in the number of entries that it covers. */
    private static final long FIRST_TERM = 1;

    /** The checksums that are kept in memory: for each power of 2, those at its last two odd multiples. */
    private static final int SLOTS = 2 * Long.SIZE;

    private final CRC32C crc = new CRC32C();
    private volatile boolean isKept;

    @GuardedBy("this")
    private final List<TermSpan> earlierTerms = new ArrayList<>();

    @GuardedBy("this")
    private final long[] slotIndexes = new long[SLOTS];

    @GuardedBy("this")
    private final long[] slotSums = new long[SLOTS];

    /** The span of the last entry, or null if the checksum covers none. */
    @GuardedBy("this")
    private @Nullable TermSpan current;

    @GuardedBy("this")
    private long start;

    @GuardedBy("this")
    private long sum;

    /** True if no request of a later term than the first precedes the checksum. */
    @GuardedBy("this")
    private boolean startsAtOrigin;

    @GuardedBy("this")
    private boolean hasUnwrittenTerms;

    /** Turns the checksum on. Must precede the first entry. An engine whose members compare no logs needs none. */
    public void keep() {
        isKept = true;
    }

    /** Replaces the facts with those of a state. */
    public synchronized void load(ReadView state, long appliedIndex, long appliedTerm) {
        restart(appliedIndex == 0 || appliedTerm == FIRST_TERM);
        ByteBuffer checksum = fields(state.get(Tables.META, CHECKSUM_ROW));
        if (checksum == null || checksum.remaining() != CHECKSUM_BYTES - 1) {
            return;
        }
        long storedStart = checksum.getLong();
        long storedSum = checksum.getLong();
        TermSpan span = TermSpan.read(checksum);
        if (span.lastIndex() > appliedIndex || (span.lastIndex() < appliedIndex && span.term() > appliedTerm)) {
            return;
        }
        ByteBuffer terms = fields(state.get(Tables.META, TERMS_ROW));
        while (terms != null && terms.remaining() >= TermSpan.BYTES) {
            earlierTerms.add(TermSpan.read(terms));
        }
        if (span.lastIndex() == appliedIndex) {
            start = storedStart;
            sum = storedSum;
            current = span;
            hasUnwrittenTerms = false;
        } else {
            end(span);
        }
    }

    @GuardedBy("this")
    private void end(TermSpan span) {
        if (earlierTerms.size() == KEPT_TERMS) {
            earlierTerms.removeFirst();
        }
        earlierTerms.add(span);
        hasUnwrittenTerms = true;
    }

    /** Returns the bytes after the version, or null if the row is missing or has another version. */
    private static @Nullable ByteBuffer fields(@Nullable ByteBuffer row) {
        return row == null || !row.hasRemaining() || row.get(row.position()) != VERSION
                ? null
                : row.slice(row.position() + 1, row.remaining() - 1);
    }

    @GuardedBy("this")
    private void restart(boolean isOrigin) {
        startsAtOrigin = isOrigin;
        sum = 0;
        current = null;
        earlierTerms.clear();
        Arrays.fill(slotIndexes, 0);
        hasUnwrittenTerms = true;
    }

    /** Returns the content of an entry that holds a request. */
    public long contentOf(byte[] request) {
        if (!isKept) {
            return NO_CONTENT;
        }
        crc.reset();
        crc.update(request);
        return (long) request.length << Integer.SIZE | crc.getValue();
    }

    /**
     * Adds an entry.
     *
     * @param content a value that is equal on all members, or {@link #NO_CONTENT}
     */
    public synchronized void add(long index, long term, long content) {
        if (!isKept) {
            return;
        }
        if (term == FIRST_TERM) {
            restart(true);
            return;
        }
        long hash = mix(mix(mix(index) + term) + content);
        TermSpan span = current;
        if (span == null) {
            start = index - 1;
            span = new TermSpan(term, index, index, startsAtOrigin ? TermSpan.NO_REQUEST : TermSpan.UNKNOWN, 0);
        } else if (span.term() != term) {
            end(span);
            span = new TermSpan(term, index, index, TermSpan.NO_REQUEST, 0);
        }
        current = span.with(index, content != NO_CONTENT, hash);
        sum += hash;
        int power = Long.numberOfTrailingZeros(index);
        int slot = 2 * power + (int) (index >>> power >>> 1 & 1);
        slotIndexes[slot] = index;
        slotSums[slot] = sum;
    }

    /** The finalizer of SplitMix64. Stored checksums depend on it. */
    private static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }

    /** Stores the facts in the transaction that commits the last added entry. */
    public void writeTo(WriteTxn txn) {
        ByteBuffer checksum = ByteBuffer.allocate(CHECKSUM_BYTES).put(VERSION);
        ByteBuffer terms = null;
        // The write may wait for the disk, so it must not hold the lock that handshakes need.
        synchronized (this) {
            if (!isKept || current == null) {
                return;
            }
            current.writeTo(checksum.putLong(start).putLong(sum));
            if (hasUnwrittenTerms) {
                hasUnwrittenTerms = false;
                terms = ByteBuffer.allocate(1 + earlierTerms.size() * TermSpan.BYTES)
                        .put(VERSION);
                for (TermSpan span : earlierTerms) {
                    span.writeTo(terms);
                }
            }
        }
        txn.put(Tables.META, CHECKSUM_ROW, checksum.array());
        if (terms != null) {
            txn.put(Tables.META, TERMS_ROW, terms.array());
        }
    }

    /** Returns all facts. Two members that are N entries apart have a common checksum at most 2N entries back. */
    public synchronized HistorySummary summary() {
        List<TermSpan> terms = new ArrayList<>(earlierTerms);
        if (current == null) {
            return new HistorySummary(0, terms, new TreeMap<>());
        }
        terms.add(current);
        NavigableMap<Long, Long> checksums = new TreeMap<>();
        for (int slot = 0; slot < SLOTS; slot++) {
            if (slotIndexes[slot] != 0) {
                checksums.put(slotIndexes[slot], slotSums[slot]);
            }
        }
        checksums.put(current.lastIndex(), sum);
        return new HistorySummary(start, terms, checksums);
    }
}
