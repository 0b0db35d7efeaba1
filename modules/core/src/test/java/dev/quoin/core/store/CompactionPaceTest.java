package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.host.SimHost;
import org.junit.jupiter.api.Test;

/** A compaction is faster than the writes between its steps, so that the history does not grow without limit. */
class CompactionPaceTest {
    private static final int STEP_ROWS = 10;
    private static final int HISTORY = 6000;

    private final Store store = Store.open(new ObservedBackend());
    private final Compaction compaction =
            new Compaction(store, STEP_ROWS, SimHost.alone(1).clock());
    private long index;

    @Test
    void endsBeforeAsManyChangesHaveBeenWritten() {
        compactHistory();
        int written = 0;
        while (!compaction.step()) {
            write(100);
            written += 100;
        }
        assertThat(written).isLessThan(HISTORY);
    }

    @Test
    void stepsStaySmallUnderLightLoad() {
        compactHistory();
        int steps = 1;
        for (; !compaction.step(); steps++) {
            write(1);
        }
        assertThat(steps).isGreaterThanOrEqualTo(HISTORY / STEP_ROWS);
    }

    private void compactHistory() {
        for (int i = 0; i < HISTORY / 100; i++) {
            write(100);
        }
        StoreTxn txn = store.begin();
        txn.compact(store.revision());
        txn.endRequest();
        store.commit(txn, ++index);
    }

    private void write(int keys) {
        StoreTxn txn = store.begin();
        for (int i = 0; i < keys; i++) {
            txn.put(("key-" + i).getBytes(UTF_8), Keys.EMPTY, 0, 0, 0);
        }
        txn.endRequest();
        store.commit(txn, ++index);
    }
}
