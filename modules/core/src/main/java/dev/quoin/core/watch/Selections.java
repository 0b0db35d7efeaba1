package dev.quoin.core.watch;

import java.util.ArrayList;
import java.util.List;

/** Groups the events of a turn by watched range. All watches of a range share one selection. Used by the hub. */
final class Selections {
    private static final int KEPT = 1024;

    private final List<WatcherList> touched = new ArrayList<>();
    /** A pool of selections, so that a turn allocates little. */
    private final List<Selection> spare = new ArrayList<>();

    void add(WatcherList list, SharedRevision revision, int event) {
        Selection selection = list.selection;
        if (selection == null) {
            selection = spare.isEmpty() ? new Selection() : spare.removeLast();
            list.selection = selection;
            touched.add(list);
        }
        selection.add(revision, event);
    }

    /** Returns the ranges that have events, in the order of their first event. */
    List<WatcherList> touched() {
        return touched;
    }

    void clear() {
        for (WatcherList list : touched) {
            Selection selection = list.selection;
            list.selection = null;
            if (selection != null && selection.clear() && spare.size() < KEPT) {
                spare.add(selection);
            }
        }
        touched.clear();
    }
}
