package dev.quoin.api.internal;

/**
 * Keeps released plugins linking.
 *
 * @deprecated use the class of this name in {@code dev.quoin.api.support}
 */
@Deprecated
public final class HeapSize {
    private HeapSize() {}

    public static long usable() {
        return dev.quoin.api.support.HeapSize.usable();
    }
}
