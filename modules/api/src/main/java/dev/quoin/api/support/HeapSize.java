package dev.quoin.api.support;

/**
 * The heap size from which caches and limits derive their sizes. {@link Runtime#maxMemory} is not suitable, because the
 * launcher may let the heap grow far beyond its budget.
 */
public final class HeapSize {
    /** The system property with the budget in bytes. The launcher sets it only if the heap may exceed the budget. */
    private static final String SOFT_LIMIT = "quoin.heap.soft-limit";

    private static final long BYTES_PER_PROCESSOR = 16 << 20;

    private HeapSize() {}

    /**
     * Returns the number of processors by which a thread pool should be sized. Each thread keeps buffers, so a small
     * member on a large machine counts only one processor for each 16 MiB of the heap.
     */
    public static int processors() {
        return Math.clamp(
                usable() / BYTES_PER_PROCESSOR, 1, Runtime.getRuntime().availableProcessors());
    }

    /** Returns the heap's budget in bytes if the heap may exceed it, and otherwise 0. */
    public static long softLimit() {
        return Long.getLong(SOFT_LIMIT, 0);
    }

    /** Returns the bytes that objects may use. Like {@link Runtime#maxMemory}, excludes one survivor space. */
    public static long usable() {
        long soft = softLimit();
        return soft == 0 ? Runtime.getRuntime().maxMemory() : usable(soft);
    }

    /** Returns the bytes that objects may use in a heap with the given budget. */
    public static long usable(long budget) {
        return budget - budget / 20;
    }

    /** Returns the bytes by which the heap may grow beyond its budget. */
    public static long growth() {
        return Math.max(0, Runtime.getRuntime().maxMemory() - usable());
    }
}
