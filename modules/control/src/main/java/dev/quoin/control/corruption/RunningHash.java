package dev.quoin.control.corruption;

/** Tells other packages whether a {@link HashKeeper} holds a view of the store. Thread-safe. */
public record RunningHash(HashKeeper keeper) {
    public boolean holdsView() {
        return keeper.isComputing();
    }
}
