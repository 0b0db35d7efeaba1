package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.consensus.EngineNotes;
import dev.quoin.api.consensus.StateMachine;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The checksums of the last records that the state covers, by index. They are stored in the state, because a crash can
 * leave the state at any entry. They remain valid when the state seeds a new log. Owned by the apply thread.
 */
public final class StateChecksums {
    /** The number of note slots that the checksums use. */
    static final int SLOTS = 1024;

    private static final int BLOCK = 32;

    /** The maximum number of checksums. */
    public static final int SIZE = BLOCK * SLOTS;

    /** Stands for the unknown checksum of a record that did not become an entry. No checksum has this value. */
    public static final int NO_ENTRY = Integer.MIN_VALUE;

    private static final int NOTE_BYTES = Long.BYTES + BLOCK * Integer.BYTES;
    private static final int WRITE = Integer.MIN_VALUE;

    private final @Nullable EngineNotes notes;
    private final int[] sums = new int[SIZE];

    /** The number of the block that each slot holds. */
    private final long[] blocks = new long[SLOTS];

    private final BitSet unsaved = new BitSet();

    /** The last entry, whose checksum must outlast any number of heartbeats. */
    private long entry;

    private int entrySum;

    StateChecksums(StateMachine machine) {
        notes = machine.notes().orElse(null);
    }

    /**
     * Loads the checksums from the state. Drops those beyond the applied index, whose records the log may have lost.
     */
    void load(long applied) {
        Arrays.fill(sums, 0);
        unsaved.clear();
        for (int slot = 0; notes != null && slot < blocks.length; slot++) {
            ByteBuffer note = ByteBuffer.wrap(notes.get(slot));
            if (note.remaining() == NOTE_BYTES) {
                blocks[slot] = note.getLong();
                int covered = Math.clamp(applied + 1 - blocks[slot] * BLOCK, 0, BLOCK);
                note.asIntBuffer().get(sums, slot * BLOCK, covered);
                unsaved.set(slot, covered < BLOCK);
            }
        }
        entry = applied;
        entrySum = stored(applied);
    }

    void put(long index, int sum) {
        int slot = offset(index) / BLOCK;
        if (blocks[slot] != index / BLOCK) {
            blocks[slot] = index / BLOCK;
            Arrays.fill(sums, slot * BLOCK, (slot + 1) * BLOCK, 0);
        }
        sums[offset(index)] = sum;
        unsaved.set(slot);
    }

    /** Records that no record after the last entry, up to an index, became an entry. */
    void skipTo(long last) {
        for (long index = Math.max(entry, last - SIZE) + 1; index <= last; index++) {
            put(index, NO_ENTRY);
        }
    }

    /** Records that the record at an index becomes an entry. An election is an entry, but not a write. */
    void applies(long index, boolean isWrite) {
        if (isWrite && stored(index) != 0) {
            sums[offset(index)] |= WRITE;
            unsaved.set(offset(index) / BLOCK);
        }
        entry = index;
        entrySum = stored(index);
    }

    /** Hands the new checksums to the state machine. Must directly precede each call that applies entries. */
    void save() {
        for (int slot = unsaved.nextSetBit(0); notes != null && slot >= 0; slot = unsaved.nextSetBit(slot + 1)) {
            byte[] note = new byte[NOTE_BYTES];
            ByteBuffer.wrap(note).putLong(blocks[slot]).asIntBuffer().put(sums, slot * BLOCK, BLOCK);
            notes.put(slot, note);
        }
        unsaved.clear();
    }

    /** Returns the checksum of the record at an index, or 0 if it is unknown. */
    public int at(long index) {
        return flagged(index) & ~WRITE;
    }

    /** Like {@link #at}, with the sign bit set for a write. */
    public int flagged(long index) {
        int sum = index == entry ? entrySum : stored(index);
        return sum == NO_ENTRY ? 0 : sum;
    }

    /** Like {@link #at}, but may also return {@link #NO_ENTRY}. */
    public int proofAt(long index) {
        return stored(index) == NO_ENTRY ? NO_ENTRY : at(index);
    }

    private int stored(long index) {
        return index > 0 && blocks[offset(index) / BLOCK] == index / BLOCK ? sums[offset(index)] : 0;
    }

    private static int offset(long index) {
        return (int) (index % SIZE);
    }
}
