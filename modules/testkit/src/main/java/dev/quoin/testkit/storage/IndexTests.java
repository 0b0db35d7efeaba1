package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import org.junit.jupiter.api.Test;

/**
 * Tests that each commit sets the applied index, and that each sync advances the durable index to the applied index.
 */
@Rule("Each commit must set the applied index, and sync and close must make that index durable.")
public interface IndexTests extends StorageFixture {
    /** Both indexes are 0 before the first commit. */
    @Test
    default void newStoreIsAtZero() {
        try (StorageBackend backend = open()) {
            assertThat(backend.appliedIndex()).isZero();
            assertThat(backend.durableIndex()).isZero();
            assertThat(backend.sync()).isZero();
        }
    }

    /** The durable index never exceeds the applied index. After a sync, the two are equal. */
    @Test
    default void durableFollowsApplied() {
        try (StorageBackend backend = open()) {
            long before = 0;
            for (int i = 10; i <= 100; i += 10) {
                Records.commit(backend, i, ONE, "k", "v" + i);
                assertThat(backend.appliedIndex()).isEqualTo(i);
                assertThat(backend.durableIndex()).isBetween(before, (long) i);
                assertThat(backend.sync()).isEqualTo(i);
                assertThat(backend.durableIndex()).isEqualTo(i);
                before = i;
            }
        }
        try (StorageBackend backend = open()) {
            assertThat(backend.appliedIndex()).isEqualTo(100);
            assertThat(backend.durableIndex()).isEqualTo(100);
        }
    }

    /** An empty commit advances the index, and a commit may repeat the previous index. */
    @Test
    default void indexMovesWithoutWrites() {
        try (StorageBackend backend = open()) {
            backend.begin().commit(7);
            assertThat(backend.appliedIndex()).isEqualTo(7);
            Records.commit(backend, 7, ONE, "k", "v");
            assertThat(backend.appliedIndex()).isEqualTo(7);
            assertThat(backend.sync()).isEqualTo(7);
            backend.begin().commit(Long.MAX_VALUE);
        }
        try (StorageBackend backend = open()) {
            assertThat(backend.appliedIndex()).isEqualTo(Long.MAX_VALUE);
            assertThat(Records.all(backend, ONE)).containsEntry("k", "v");
        }
    }

    /** A decreasing index is a caller error, and nothing is committed. */
    @Test
    @Rule("A commit with a smaller index must throw IllegalArgumentException and change nothing.")
    default void smallerIndexIsRefused() {
        try (StorageBackend backend = open()) {
            Records.commit(backend, 5, ONE, "k", "old");
            try (WriteTxn txn = backend.begin()) {
                Records.put(txn, ONE, "k", "new");
                assertThatIllegalArgumentException().isThrownBy(() -> txn.commit(4));
            }
            assertThat(Records.all(backend, ONE)).containsEntry("k", "old");
            assertThat(backend.appliedIndex()).isEqualTo(5);
        }
    }
}
