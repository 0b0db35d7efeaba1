package dev.quoin.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.host.SimHost;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A snapshot replaces the store while a compaction is under way. */
class StoreReplacementTest {
    private final ObservedBackend backend = new ObservedBackend();
    private final Store store = history(backend, 20, 18);
    private final Compaction compaction =
            new Compaction(store, 3, SimHost.alone(1).clock());

    private final ObservedBackend snapshot = new ObservedBackend();

    @Test
    void compactionStepDuringTheSwapKeepsTheNewRevision() throws InterruptedException {
        history(snapshot, 50, 40);
        Thread compactor = new Thread(compaction::step);
        store.replace(() -> {
            backend.replaceWith(snapshot);
            compactor.start();
            while (compactor.getState() != Thread.State.WAITING && compactor.isAlive()) {
                Thread.onSpinWait();
            }
        });
        compactor.join();
        assertThat(store.revision()).isEqualTo(51);
        assertThat(Store.open(snapshot).revision()).isEqualTo(51);
    }

    @Test
    void viewDuringTheSwapHasTheRevisionOfItsRows() {
        history(snapshot, 50, 40);
        store.replace(() -> {
            backend.replaceWith(snapshot);
            try (StoreView view = store.openView()) {
                assertThat(view.revision()).isEqualTo(51);
                assertThat(view.compacted()).isEqualTo(40);
            }
        });
    }

    @Test
    void compactionStartsOverInTheNewStore() {
        Store reference = history(new ObservedBackend(), 50, 40);
        finish(new Compaction(reference, 3, SimHost.alone(1).clock()));
        history(snapshot, 50, 40);
        compaction.step();
        compaction.step();
        store.replace(() -> backend.replaceWith(snapshot));
        finish(compaction);
        assertThat(store.compactedDone()).isEqualTo(40);
        assertThat(store.inUseBytes()).isEqualTo(reference.inUseBytes());
    }

    private static void finish(Compaction compaction) {
        while (compaction.isPending()) {
            compaction.step();
        }
    }

    /** Puts one key several times, and starts a compaction. */
    private static Store history(ObservedBackend backend, int puts, long compacted) {
        Store store = Store.open(backend);
        for (int i = 0; i < puts; i++) {
            apply(store, txn -> txn.put(new byte[] {'k'}, new byte[9], 0, 9, 0));
        }
        apply(store, txn -> txn.compact(compacted));
        return store;
    }

    private static void apply(Store store, Consumer<StoreTxn> request) {
        StoreTxn txn = store.begin();
        request.accept(txn);
        txn.endRequest();
        store.commit(txn, store.backend().appliedIndex() + 1);
    }
}
