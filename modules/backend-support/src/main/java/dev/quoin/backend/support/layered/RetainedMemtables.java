package dev.quoin.backend.support.layered;

import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes of the memtables that stay on the heap only because open read views use them. Thread-safe.
 *
 * <p>A memtable counts while it is retired and has a view. The two can happen in either order. A retired memtable
 * receives no writes, so its size is the same when it is added and when it is subtracted.
 */
final class RetainedMemtables {
    private long bytes;

    synchronized long bytes() {
        return bytes;
    }

    synchronized void viewOpened(Layers layers) {
        addViews(layers.active(), 1);
        addViews(layers.frozen(), 1);
    }

    synchronized void viewClosed(Layers layers) {
        addViews(layers.active(), -1);
        addViews(layers.frozen(), -1);
    }

    /** Records that a memtable has left the backend's layers. */
    synchronized void retire(Memtable memtable) {
        memtable.retired = true;
        bytes += retainedBy(memtable);
    }

    private void addViews(@Nullable Memtable memtable, int views) {
        if (memtable != null) {
            bytes -= retainedBy(memtable);
            memtable.views += views;
            bytes += retainedBy(memtable);
        }
    }

    private static long retainedBy(Memtable memtable) {
        return memtable.retired && memtable.views > 0 ? memtable.bytes() : 0;
    }
}
