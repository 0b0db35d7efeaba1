package dev.quoin.core.watch;

import dev.quoin.core.store.KeyRange;
import java.util.HashMap;
import java.util.Map;

/** Finds the watches that match a key: single keys in a hash map, and ranges in an interval tree. Used by the hub. */
final class WatcherIndex {
    private final Map<KeyProbe, WatcherList> keys = new HashMap<>();
    private final RangeTree ranges = new RangeTree();
    private final KeyProbe probe = new KeyProbe();

    /** Receives the matching watches. */
    @FunctionalInterface
    interface Visitor {
        void visit(WatcherList watchers);
    }

    void add(Watcher watcher) {
        KeyRange range = watcher.range();
        WatcherList list = range.single()
                ? keys.computeIfAbsent(new KeyProbe().pointAt(range.from()), key -> new WatcherList())
                : ranges.listOf(range);
        list.add(watcher);
    }

    void remove(Watcher watcher) {
        KeyRange range = watcher.range();
        if (!range.single()) {
            ranges.remove(watcher);
            return;
        }
        WatcherList list = keys.get(probe.pointAt(range.from()));
        if (list != null) {
            list.remove(watcher);
            if (list.isEmpty()) {
                keys.remove(probe);
            }
        }
    }

    /** Visits all watches that match a key. */
    void find(byte[] key, Visitor visitor) {
        WatcherList list = keys.get(probe.pointAt(key));
        if (list != null) {
            visitor.visit(list);
        }
        ranges.find(key, visitor);
    }
}
