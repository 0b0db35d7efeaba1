package dev.quoin.tests.integration.durability;

import dev.quoin.core.store.Event;
import dev.quoin.core.store.KeyHash;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.KeyScan;
import dev.quoin.core.store.RevisionEvents;
import dev.quoin.core.store.RevisionReader;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Describes the retained revisions of a store as lines, which do not depend on the layout of its history. */
final class Retained {
    private static final KeyRange ALL = new KeyRange(new byte[0], null, false);

    private Retained() {}

    /** Returns the keys, the hash and the events of each revision. */
    static List<String> of(Store store) {
        List<String> lines = new ArrayList<>();
        try (StoreView view = store.openView()) {
            lines.add("revision " + view.revision() + ", compacted " + view.compacted());
            long oldest = Math.max(Store.FIRST_REVISION, view.compacted());
            for (long revision = oldest; revision <= view.revision(); revision++) {
                lines.add("keys at " + revision + ": " + keys(view, revision));
                lines.add(KeyHash.of(view, revision).toString());
            }
            try (RevisionReader reader = new RevisionReader(view, oldest + 1, Long.MAX_VALUE)) {
                for (RevisionEvents next = reader.next(_ -> true, true);
                        next != null;
                        next = reader.next(_ -> true, true)) {
                    for (Event event : next.events()) {
                        lines.add("event at " + next.revision() + ": " + Arrays.hashCode(event.record()) + " after "
                                + Arrays.hashCode(event.previous()));
                    }
                }
            }
        }
        return lines;
    }

    private static List<Integer> keys(StoreView view, long revision) {
        List<Integer> checksums = new ArrayList<>();
        try (KeyScan scan = view.scan(ALL, revision)) {
            while (scan.next()) {
                checksums.add(scan.record().hashCode());
            }
        }
        return checksums;
    }
}
