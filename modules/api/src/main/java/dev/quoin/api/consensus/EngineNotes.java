package dev.quoin.api.consensus;

/**
 * Small values that an engine stores in the state, so that they survive exactly the crashes that the state survives.
 * Notes may differ between members, and do not affect how entries are applied. A snapshot replaces them with the
 * sender's.
 *
 * <p>Thread: the engine's apply thread, or any one thread before the engine applies anything.
 */
public interface EngineNotes {
    /** The number of slots. */
    int SLOTS = 8192;

    /**
     * Sets a note when the next entry or membership change is applied. The note becomes durable no later than that
     * entry.
     *
     * @param slot from 0 to {@link #SLOTS}, exclusive
     * @param note at most 1 KiB; must not be modified afterwards
     */
    void put(int slot, byte[] note);

    /** Returns the note that the state holds in a slot, or an empty array. */
    byte[] get(int slot);
}
