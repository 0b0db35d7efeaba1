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
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Tests that declared capabilities work and undeclared ones are rejected. */
public interface CapabilityTests extends StorageFixture {
    /** An operation that needs an undeclared capability throws and has no effect. */
    @Test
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
    default void checkpointOpensAtItsState() {
        Assumptions.assumeTrue(has(StorageCapability.CHECKPOINT), "no checkpoints");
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

    private void reclaimShrinks(Table table) {
        Assumptions.assumeTrue(has(StorageCapability.RECLAIM), "no reclaiming");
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
