package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Tests that declared capabilities work and undeclared ones are rejected. */
@Rule("reclaim() must shrink the files to roughly the size of the live records, and keep those records.")
public interface CapabilityTests extends StorageFixture {
    /** An operation that needs an undeclared capability throws and has no effect. */
    @Test
    @Rule("The method of an undeclared capability must throw UnsupportedOperationException.")
    default void undeclaredIsRefused() {
        try (StorageBackend backend = open()) {
            if (!has(StorageCapability.CHECKPOINT)) {
                assertThatExceptionOfType(UnsupportedOperationException.class)
                        .isThrownBy(() -> backend.checkpoint(folder().resolve("copy")));
                assertThat(folder().resolve("copy")).doesNotExist();
            }
            if (!has(StorageCapability.RECLAIM)) {
                assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(backend::reclaim);
            }
        }
    }

    /** A checkpoint is an independent store with the state at the time of its creation. */
    @Test
    @Rule("checkpoint() must copy the synced state into a new directory, and refuse an existing one.")
    default void checkpointOpensAtItsState() {
        Assumptions.assumeTrue(has(StorageCapability.CHECKPOINT), "the backend does not declare CHECKPOINT");
        Path copy = folder().resolve("copy");
        try (StorageBackend backend = open()) {
            Records.commit(backend, 1, ONE, "k", "before", "l", "before");
            Records.commit(backend, 2, TWO, "k", "before");
            backend.sync();
            try (ReadView view = backend.openView()) {
                backend.checkpoint(copy);
                Records.commit(backend, 3, ONE, "k", "after");
                assertThat(Records.get(view, ONE, "k")).isEqualTo("before");
            }
            backend.sync();
            try (StorageBackend opened = open(copy, ONE, TWO)) {
                assertThat(opened.appliedIndex()).isEqualTo(2);
                assertThat(Records.all(opened, ONE))
                        .containsEntry("k", "before")
                        .hasSize(2);
                Records.commit(opened, 9, ONE, "k", "copy");
            }
            assertThat(Records.all(backend, ONE)).containsEntry("k", "after");
            assertThatThrownBy(() -> backend.checkpoint(copy))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining(copy.toString());
        }
        try (StorageBackend opened = open(copy, ONE, TWO)) {
            assertThat(Records.all(opened, ONE)).containsEntry("k", "copy");
        }
    }

    /**
     * Reclaiming releases most of the space freed by deletions, and does not change any record. Reads and writes still
     * work.
     */
    @Test
    default void reclaimShrinksTheStore() {
        reclaimShrinks(ONE);
    }

    /** Reclaiming also works for a seldom-read table, which an engine may store differently. */
    @Test
    default void reclaimShrinksTheStoreOfASeldomReadTable() {
        reclaimShrinks(TWO);
    }

    /**
     * Open views and transactions limit what an engine can flush, move or release. They must not affect the results.
     */
    @Test
    @Rule(
            "checkpoint() must copy the synced state, and reclaim() and close() must keep it, whichever views and transactions are open.")
    default void maintenanceKeepsTheStateOfABusyStore() {
        StoreModel model = new StoreModel(4);
        try (StorageBackend backend = open()) {
            Map<ReadView, StoreModel> views = new LinkedHashMap<>();
            for (int round = 0; round < 3; round++) {
                views.put(backend.openView(), model.copy());
                model.commit(backend, 200);
                backend.sync();
                try (WriteTxn uncommitted = backend.begin()) {
                    Records.put(uncommitted, ONE, "uncommitted", "v");
                    if (round > 0 && has(StorageCapability.RECLAIM)) {
                        backend.reclaim();
                    }
                    if (has(StorageCapability.CHECKPOINT)) {
                        Path copy = folder().resolve("the store's copy " + round);
                        backend.checkpoint(copy);
                        requireState(copy, model);
                    }
                }
            }
            model.commit(backend, 200);
            views.forEach((view, expected) -> expected.check(view));
        }
        requireState(directory(), model);
    }

    private void requireState(Path directory, StoreModel expected) {
        try (StorageBackend backend = open(directory, ONE, TWO);
                ReadView view = backend.openView()) {
            expected.check(view);
        }
    }

    private void reclaimShrinks(Table table) {
        Assumptions.assumeTrue(has(StorageCapability.RECLAIM), "the backend does not declare RECLAIM");
        Random random = new Random(3);
        try (StorageBackend backend = open()) {
            for (int commit = 0; commit < 10; commit++) {
                try (WriteTxn txn = backend.begin()) {
                    for (int i = 0; i < 1000; i++) {
                        byte[] value = new byte[1000];
                        random.nextBytes(value);
                        txn.put(table, Records.bytes("k" + (commit * 1000 + i)), value);
                    }
                    txn.commit(commit);
                }
            }
            backend.sync();
            long full = backend.stats().diskBytes();
            assertThat(full).isGreaterThan(8_000_000);
            try (WriteTxn txn = backend.begin()) {
                for (int i = 0; i < 10_000; i++) {
                    if (i % 100 != 0) {
                        txn.delete(table, Records.bytes("k" + i));
                    }
                }
                txn.commit(20);
            }
            backend.sync();
            backend.reclaim();
            backend.sync();
            assertThat(backend.stats().diskBytes()).isLessThan(full / 4);
            assertThat(Records.all(backend, table)).hasSize(100).containsKey("k4200");
            Records.commit(backend, 21, table, "k", "v");
        }
        try (StorageBackend backend = open()) {
            assertThat(Records.all(backend, table)).hasSize(101).containsEntry("k", "v");
        }
    }

    private boolean has(StorageCapability capability) {
        return provider().capabilities().contains(capability);
    }
}
