package dev.quoin.api.internal;

/**
 * Keeps callers of a released constructor in {@code quoin-net} linking.
 *
 * @deprecated use the class of this name in {@code dev.quoin.api.support}
 */
@Deprecated
public record HeapAccounts(dev.quoin.api.support.HeapAccounts published) {
    public static HeapAccounts ofProcess() {
        return new HeapAccounts(dev.quoin.api.support.HeapAccounts.ofProcess());
    }

    public static HeapAccounts unlimited() {
        return new HeapAccounts(dev.quoin.api.support.HeapAccounts.unlimited());
    }
}
