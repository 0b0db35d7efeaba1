package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.consensus.EngineNotes;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.consensus.sharedlog.record.RecordName;
import dev.quoin.consensus.sharedlog.record.StateEnd;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The names of the records that the state has applied, as ranges of sequence numbers. A record is appended once, so a
 * state that has another state's last record contains that whole state. The ranges are stored in the state, and travel
 * with its snapshots. Owned by the apply thread.
 */
public final class Lineage {
    static final int MAX_RANGES = 4096;

    private static final int HEAD_SLOT = StateChecksums.SLOTS;
    private static final int HEAD_BYTES = RecordName.BYTES + 2 * Long.BYTES + 2 * Integer.BYTES;
    private static final int RANGE_BYTES = RecordName.BYTES + 2 * Long.BYTES + 1;

    private final @Nullable EngineNotes notes;
    private final StateChecksums checksums;
    private final List<Range> ranges = new ArrayList<>();
    private final BitSet unsaved = new BitSet();

    /** The ranges that may grow, by their first name. */
    private final NavigableMap<RecordName, Range> open = new TreeMap<>();

    private RecordName lastName = RecordName.NONE;
    private long lastIndex;

    /** The ranges hold all entries after this index. */
    private long baseIndex;

    /** The checksum at {@link #baseIndex}, or 0. */
    private int baseSum;

    /** Consecutive names. The state has applied each of these records whose index is at most {@code maxIndex}. */
    private static final class Range {
        final RecordName first;
        long lastNumber;
        long maxIndex;
        int slot;

        /** True if the range has names that the state lost in a crash. Raising its index would vouch for them. */
        boolean isClosed;

        Range(RecordName first, long lastNumber, long maxIndex) {
            this.first = first;
            this.lastNumber = lastNumber;
            this.maxIndex = maxIndex;
        }

        boolean precedes(RecordName name) {
            return first.isInSequenceOf(name) && lastNumber + 1 == name.number();
        }

        boolean holds(RecordName name, long index) {
            return first.isInSequenceOf(name)
                    && name.number() >= first.number()
                    && name.number() <= lastNumber
                    && index <= maxIndex;
        }
    }

    Lineage(StateMachine machine, StateChecksums checksums) {
        this.notes = machine.notes().orElse(null);
        this.checksums = checksums;
    }

    /**
     * Loads the ranges after the checksums. Starts anew if an earlier release or another engine applied the last entry.
     */
    void load(long applied) {
        ranges.clear();
        open.clear();
        unsaved.clear();
        ByteBuffer head = note(HEAD_SLOT);
        if (head.remaining() != HEAD_BYTES || head.getLong(RecordName.BYTES) < applied) {
            lastName = RecordName.NONE;
            lastIndex = 0;
            baseIndex = applied;
            baseSum = checksums.at(applied);
            return;
        }
        lastName = RecordName.get(head);
        lastIndex = head.getLong();
        baseIndex = head.getLong();
        baseSum = head.getInt();
        int count = head.getInt();
        for (int slot = 0; slot < count; slot++) {
            ByteBuffer in = note(HEAD_SLOT + 1 + slot);
            Range range = new Range(RecordName.get(in), in.getLong(), in.getLong());
            boolean isAhead = range.maxIndex > applied;
            range.isClosed = in.get() != 0 || isAhead;
            range.maxIndex = Math.min(range.maxIndex, applied);
            insert(range);
            unsaved.set(slot, isAhead);
        }
    }

    private ByteBuffer note(int slot) {
        return ByteBuffer.wrap(notes == null ? new byte[0] : notes.get(slot));
    }

    /** Records that a record becomes the next entry. */
    void add(RecordName name, long index) {
        lastName = name;
        lastIndex = index;
        Map.Entry<RecordName, Range> before = open.lowerEntry(name);
        Range range =
                before != null && before.getValue().precedes(name) ? before.getValue() : insert(new Range(name, 0, 0));
        range.lastNumber = name.number();
        range.maxIndex = index;
        unsaved.set(range.slot);
        // The log may store concurrent appends in any order.
        Map.Entry<RecordName, Range> after = open.higherEntry(name);
        if (after != null && range.precedes(after.getKey())) {
            range.lastNumber = after.getValue().lastNumber;
            remove(after.getValue());
        }
        if (ranges.size() > MAX_RANGES) {
            Range oldest = Collections.min(ranges, Comparator.comparingLong(each -> each.maxIndex));
            baseIndex = Math.max(baseIndex, oldest.maxIndex);
            baseSum = 0;
            remove(oldest);
        }
    }

    private Range insert(Range range) {
        range.slot = ranges.size();
        ranges.add(range);
        if (!range.isClosed) {
            open.put(range.first, range);
        }
        return range;
    }

    private void remove(Range range) {
        open.remove(range.first, range);
        Range moved = ranges.getLast();
        moved.slot = range.slot;
        ranges.set(moved.slot, moved);
        unsaved.set(moved.slot);
        ranges.removeLast();
        unsaved.clear(ranges.size());
    }

    /** Hands the changes to the state machine. Must directly precede each call that applies entries. */
    void save() {
        if (notes == null || unsaved.isEmpty()) {
            return;
        }
        for (int slot = unsaved.nextSetBit(0); slot >= 0; slot = unsaved.nextSetBit(slot + 1)) {
            Range range = ranges.get(slot);
            byte[] note = new byte[RANGE_BYTES];
            range.first
                    .put(ByteBuffer.wrap(note))
                    .putLong(range.lastNumber)
                    .putLong(range.maxIndex)
                    .put((byte) (range.isClosed ? 1 : 0));
            notes.put(HEAD_SLOT + 1 + slot, note);
        }
        unsaved.clear();
        byte[] head = new byte[HEAD_BYTES];
        lastName.put(ByteBuffer.wrap(head))
                .putLong(lastIndex)
                .putLong(baseIndex)
                .putInt(baseSum)
                .putInt(ranges.size());
        notes.put(HEAD_SLOT, head);
    }

    /** Describes the end of this state. */
    public StateEnd end(long applied) {
        return new StateEnd(applied, checksums.at(applied), lastName, lastIndex);
    }

    /**
     * Returns this state's checksum at the end of another state, or 0 if it is unknown. Returns
     * {@link StateChecksums#NO_ENTRY} if it is only known that this state lacks the other's last entry.
     */
    public int checksumAt(StateEnd other) {
        int recent = checksums.proofAt(other.applied());
        if (recent != 0) {
            return recent;
        }
        if (other.applied() == baseIndex && baseSum != 0) {
            return baseSum;
        }
        if (ranges.stream().anyMatch(range -> range.holds(other.name(), other.namedIndex()))) {
            return other.sum();
        }
        return other.namedIndex() > baseIndex ? StateChecksums.NO_ENTRY : 0;
    }
}
