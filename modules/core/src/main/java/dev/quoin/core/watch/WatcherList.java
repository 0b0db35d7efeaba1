package dev.quoin.core.watch;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The watches of one range, with constant-time removal. Used by the hub. */
final class WatcherList {
    /** The placeholder for a watch that is not in a list yet. */
    static final WatcherList NONE = new WatcherList();

    private @Nullable Watcher[] items = new Watcher[1];
    private int size;
    /** The events of the current turn in this range. */
    @Nullable
    Selection selection;

    boolean isEmpty() {
        return size == 0;
    }

    int size() {
        return size;
    }

    Watcher get(int index) {
        return Objects.requireNonNull(items[index]);
    }

    void add(Watcher watcher) {
        if (size == items.length) {
            items = Arrays.copyOf(items, size * 2);
        }
        watcher.peers = this;
        watcher.listIndex = size;
        items[size++] = watcher;
    }

    void remove(Watcher watcher) {
        Watcher last = get(--size);
        items[watcher.listIndex] = last;
        last.listIndex = watcher.listIndex;
        items[size] = null;
    }
}
