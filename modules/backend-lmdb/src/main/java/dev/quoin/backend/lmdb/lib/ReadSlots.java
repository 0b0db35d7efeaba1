package dev.quoin.backend.lmdb.lib;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A pool of LMDB read transactions, called slots. A slot's only purpose is to keep LMDB from reusing pages that an open
 * view still reads. Slots are pooled because renewing an existing read transaction is cheap. Thread-safe.
 */
public final class ReadSlots implements AutoCloseable {
    /**
     * The number of slots reserved for the writer. The writer needs one slot, and may not yet have released its
     * previous one.
     */
    public static final int KEPT = 4;

    private final Environment environment;
    private final int max;
    private final Deque<Slot> idle = new ArrayDeque<>();
    private int taken;

    /** A read transaction that is active for as long as its view is open. */
    public record Slot(MemorySegment txn) {}

    /**
     * Creates a pool of {@code max} reader slots. The environment must allow {@code max} plus {@link #KEPT} readers.
     */
    public ReadSlots(Environment environment, int max) {
        this.environment = environment;
        this.max = max;
    }

    /** Takes a slot for a reader. Throws if only the writer's reserved slots are left. */
    public synchronized Slot take() {
        if (taken >= max) {
            throw LmdbErrors.tooManyViews(environment.file());
        }
        return takeForWriter();
    }

    public synchronized Slot takeForWriter() {
        Slot slot = open();
        taken++;
        return slot;
    }

    private Slot open() {
        Slot slot = idle.poll();
        if (slot != null) {
            environment.check(environment.lmdb().txnRenew(slot.txn));
            return slot;
        }
        try (Arena scratch = Arena.ofConfined()) {
            MemorySegment out = scratch.allocate(ValueLayout.ADDRESS);
            environment.check(environment.lmdb().txnBegin(environment.handle(), Lmdb.READ_ONLY, out));
            return new Slot(out.get(ValueLayout.ADDRESS, 0));
        }
    }

    public synchronized void give(Slot slot) {
        taken--;
        environment.lmdb().txnReset(slot.txn);
        idle.push(slot);
    }

    @Override
    public synchronized void close() {
        idle.forEach(slot -> environment.lmdb().txnAbort(slot.txn));
        idle.clear();
    }
}
