package dev.quoin.backend.lmdb.lib;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps LMDB from reusing pages that an open view still reads. The views of one state share a slot, which stands for
 * one LMDB read transaction. Only the thread that commits begins and ends those transactions, because both steps write
 * to LMDB's mapped lock file, and block while the disk hangs. Any thread may take and give slots.
 */
public final class ReadSlots implements AutoCloseable {
    /**
     * The number of read transactions beyond those of the readers. The latest state always has one. The writer needs
     * one slot, and may not yet have released its previous one.
     */
    public static final int KEPT = 4;

    private final Environment environment;
    private final int max;
    /** The slots that have a read transaction. Only the committing thread uses this list. */
    private final List<Slot> active = new ArrayList<>();

    private Slot latest = new Slot();
    private int taken;

    /** The right to read the pages of one state, and of all later states. */
    public static final class Slot {
        private MemorySegment txn = MemorySegment.NULL;
        private int views;

        private Slot() {}
    }

    /** Allows {@code max} views of readers. The environment must allow {@code max} plus {@link #KEPT} readers. */
    public ReadSlots(Environment environment, int max) {
        this.environment = environment;
        this.max = max;
    }

    /** Takes a slot for a reader. Throws if the readers have the most views that they may have. */
    public synchronized Slot take() {
        if (taken >= max) {
            throw LmdbErrors.tooManyViews(environment.file());
        }
        return takeForWriter();
    }

    public synchronized Slot takeForWriter() {
        taken++;
        latest.views++;
        return latest;
    }

    public synchronized boolean isAnyTaken() {
        return taken > 0;
    }

    public synchronized void give(Slot slot) {
        taken--;
        slot.views--;
    }

    /** Protects the latest state, and releases the states without views. Must precede each write transaction. */
    public void beforeWrite() {
        List<Slot> unused;
        Slot current;
        synchronized (this) {
            current = latest;
            unused = active.stream()
                    .filter(slot -> slot != current && slot.views == 0)
                    .toList();
        }
        active.removeAll(unused);
        unused.forEach(this::abort);
        if (!active.contains(current)) {
            current.txn = begin();
            active.add(current);
        }
    }

    /** Gives later views a new slot. They must already see the state that the last write transaction has committed. */
    public synchronized void afterWrite() {
        latest = new Slot();
    }

    private MemorySegment begin() {
        try (Arena scratch = Arena.ofConfined()) {
            MemorySegment out = scratch.allocate(ValueLayout.ADDRESS);
            environment.check(environment.lmdb().txnBegin(environment.handle(), Lmdb.READ_ONLY, out));
            return out.get(ValueLayout.ADDRESS, 0);
        }
    }

    private void abort(Slot slot) {
        environment.lmdb().txnAbort(slot.txn);
    }

    @Override
    public void close() {
        active.forEach(this::abort);
        active.clear();
    }
}
