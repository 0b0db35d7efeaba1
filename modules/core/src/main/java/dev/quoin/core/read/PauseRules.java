package dev.quoin.core.read;

import dev.quoin.core.store.ClientViews;

/**
 * The conditions under which the responses of one queue give up their permits while they wait for their clients.
 *
 * @param chunks the budget for the last chunk of each paused response, which the transport holds
 * @param state the budget for the heap that paused responses need to continue
 * @param spareSlots while at most this many slots are in use, a response may keep its own, which costs less CPU
 * @param graceNanos the time without progress, for each slot, after which a client counts as slow
 * @param stallNanos the time without progress after which a response gives way even if the budgets are full
 */
record PauseRules(
        PausedMemory chunks, PausedMemory state, ClientViews views, long spareSlots, long graceNanos, long stallNanos) {
    /** Returns true if responses take turns even if the budgets are full, and their clients make progress. */
    boolean rotates() {
        return spareSlots > 0 && views.hasAmpleCapacity();
    }
}
