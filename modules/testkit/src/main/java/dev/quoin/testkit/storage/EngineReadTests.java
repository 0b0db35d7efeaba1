package dev.quoin.testkit.storage;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.testkit.rule.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Tests reads that reach the engine's files. Without a sync, most backends serve every read from a write buffer. */
@Rule("Lookups and cursors must return exactly the committed records, in unsigned key order and within "
        + "their bounds.")
public interface EngineReadTests extends StorageFixture {
    /** Compares random reads with a map, between random commits, syncs and restarts. */
    @Test
    default void randomReadsMatchTheModel() {
        StoreModel model = new StoreModel(1);
        for (int restart = 0; restart < 3; restart++) {
            try (StorageBackend backend = open()) {
                for (int round = 0; round < 12; round++) {
                    try (ReadView view = round % 2 == 0 ? backend.openView() : backend.begin()) {
                        model.check(view);
                    }
                    model.commit(backend, round % 4 == 0 ? 500 : 1 + round);
                    if (round % 3 != 1) {
                        backend.sync();
                    }
                }
            }
        }
    }

    /** Reads each view for the first time after later commits were synced, and after other views were closed. */
    @Test
    @Rule("A view must be a consistent snapshot for as long as it is open.")
    default void viewsOfSyncedDataIgnoreLaterSyncs() {
        StoreModel model = new StoreModel(2);
        try (StorageBackend backend = open()) {
            Map<ReadView, StoreModel> views = new LinkedHashMap<>();
            for (int round = 0; round < 12; round++) {
                try (ReadView sibling = backend.openView()) {
                    views.put(backend.openView(), model.copy());
                    model.commit(backend, 150);
                    if (round % 4 != 2) {
                        backend.sync();
                    }
                    sibling.close();
                }
                if (round == 8) {
                    reclaimIfDeclared(backend);
                }
            }
            views.forEach((view, expected) -> {
                expected.check(view);
                view.close();
            });
        }
    }

    /** Reads synced rows on several threads, during commits, syncs and reclaiming. */
    @Test
    @Rule("Views on different threads must return their snapshots, also during commits, syncs and reclaim().")
    default void concurrentReadsOfSyncedDataMatchTheModel() throws Exception {
        StoreModel model = new StoreModel(3);
        try (StorageBackend backend = open();
                ExecutorService threads = Executors.newFixedThreadPool(5)) {
            List<Future<?>> tasks = new ArrayList<>();
            for (int round = 0; round < 6; round++) {
                model.commit(backend, 400);
                backend.sync();
                for (int reader = 0; reader < 4; reader++) {
                    ReadView view = backend.openView();
                    StoreModel expected = model.copy();
                    tasks.add(threads.submit(() -> {
                        try (view) {
                            expected.check(view);
                        }
                    }));
                }
                tasks.add(threads.submit(() -> reclaimIfDeclared(backend)));
            }
            for (Future<?> task : tasks) {
                task.get();
            }
        }
        try (StorageBackend backend = open();
                ReadView view = backend.openView()) {
            model.check(view);
        }
    }

    private void reclaimIfDeclared(StorageBackend backend) {
        if (provider().capabilities().contains(StorageCapability.RECLAIM)) {
            backend.reclaim();
        }
    }
}
