package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a full volume only delays writes and loses nothing. Some engines keep running after a sync has failed for
 * lack of space. The test class of such an engine should implement this interface in addition to the other tests. The
 * tests are skipped if the user cannot mount file systems.
 */
@Rule("On a full disk, the store must report kind FULL, keep its data and stay usable.")
public interface FullVolumeTests extends StorageFixture {
    /** The size of the volume in mebibytes. */
    int MEGABYTES = 64;

    /**
     * Reads and commits continue on a full volume. After space is freed, the next sync persists the pending commits.
     */
    @Test
    default void goesOnWithoutRoom() throws IOException {
        try (SmallVolume volume = mount()) {
            long last;
            try (StorageBackend backend = open(volume.folder().resolve("store"), ONE, TWO)) {
                Filling filling = new Filling(ONE);
                filling.some(backend, 8);
                backend.sync();
                volume.take();
                StorageException full = filling.untilFull(backend);
                assertThat(full).hasMessageContaining(volume.folder().toString());
                assertThat(backend.room()).isZero();
                last = filling.last;
                filling.check(backend);
                Records.commit(backend, last + 1, TWO, "while", "full");
                assertThat(Records.all(backend, TWO)).containsEntry("while", "full");
                volume.free();
                assertThat(syncWithRoom(backend)).isEqualTo(last + 1);
                filling.check(backend);
            }
            try (StorageBackend backend = open(volume.folder().resolve("store"), ONE, TWO)) {
                assertThat(backend.appliedIndex()).isEqualTo(last + 1);
                Filling.check(backend, ONE, last);
            }
        }
    }

    /** Deletions free space without operator action. */
    @Test
    @Tag("full")
    default void emptiedAndFilledAgain() throws IOException {
        try (SmallVolume volume = mount();
                StorageBackend backend = open(volume.folder().resolve("store"), ONE, TWO)) {
            long index = 0;
            for (int round = 0; round < 3; round++) {
                Filling filling = new Filling(round % 2 == 0 ? ONE : TWO);
                filling.last = index;
                filling.first = index + 1;
                while (backend.room() > 0) {
                    filling.some(backend, 1);
                    backend.sync();
                }
                filling.check(backend);
                assertThat(filling.last - index)
                        .as("MiB accepted in round " + round)
                        .isGreaterThan(MEGABYTES / 5);
                index = filling.delete(backend);
                long deadline = System.nanoTime() + PATIENCE.toNanos();
                while (backend.room() < (long) MEGABYTES / 4 << 20 && System.nanoTime() < deadline) {
                    Records.commit(backend, ++index, ONE, "again", "a little");
                    backend.sync();
                }
            }
        }
    }

    /**
     * Deletes all records on a full volume. Like a node, the test moves each deleted record to a history table, where
     * it stays until compaction. Each deletion therefore needs space temporarily, and together the deletions need more
     * space than is free.
     */
    @Test
    default void deletesByWayOfTheHistory() throws IOException {
        Table history = new Table(1, "history", true);
        try (SmallVolume volume = mount();
                StorageBackend backend = open(volume.folder().resolve("store"), ONE, history)) {
            Filling filling = new Filling(ONE);
            while (backend.room() > 0) {
                filling.some(backend, 1);
                backend.sync();
            }
            long index = filling.deleteInto(backend, history);
            assertThat(Records.all(backend, ONE)).isEmpty();
            assertThat(Records.all(backend, history)).isEmpty();
            assertThat(syncWithRoom(backend)).isEqualTo(index);
        }
    }

    /** An offline tool commits without syncing, and must get an error instead of waiting for space. */
    @Test
    default void commitFailsOnRequestInsteadOfWaiting() throws IOException {
        try (SmallVolume volume = mount()) {
            Path store = volume.folder().resolve("store");
            StorageBackend backend = open(store, ONE, TWO);
            try {
                Assumptions.assumeTrue(backend.failWhenFull(), "the backend does not implement failWhenFull");
                Filling filling = new Filling(ONE);
                filling.some(backend, 1);
                backend.sync();
                volume.take();
                StorageException full = Assertions.assertTimeoutPreemptively(
                        PATIENCE,
                        () -> Assertions.assertThrows(StorageException.class, () -> {
                            filling.some(backend, 8 * MEGABYTES);
                            backend.sync();
                        }));
                assertThat(full.kind()).as(full.getMessage()).isEqualTo(StorageException.Kind.FULL);
            } finally {
                closeWhileFull(backend);
            }
            volume.free();
            try (StorageBackend reopened = open(store, ONE, TWO)) {
                Filling.check(reopened, ONE, 1);
            }
        }
    }

    private static void closeWhileFull(StorageBackend backend) {
        try {
            backend.close();
        } catch (StorageException e) {
            assertThat(e.kind()).as(e.getMessage()).isEqualTo(StorageException.Kind.FULL);
        }
    }

    /** The time that an engine may take to notice free space. */
    Duration PATIENCE = Duration.ofSeconds(60);

    private static long syncWithRoom(StorageBackend backend) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return backend.sync();
            } catch (StorageException e) {
                if (e.kind() != StorageException.Kind.FULL || System.nanoTime() > deadline) {
                    throw e;
                }
                Thread.onSpinWait();
            }
        }
    }

    private SmallVolume mount() {
        Optional<SmallVolume> volume = SmallVolume.mount(folder().resolve("volume"), MEGABYTES);
        Assumptions.assumeTrue(volume.isPresent(), "this user may not mount a file system");
        return volume.get();
    }

    /** Writes commits of 1 MiB each, with incompressible values. */
    final class Filling {
        private static final int VALUES = 16;
        private static final int VALUE_BYTES = 64 << 10;
        private static final int KEPT_AS_HISTORY = 4;

        private final Table table;
        private long first = 1;
        private long last;

        private Filling(Table table) {
            this.table = table;
        }

        private void some(StorageBackend backend, int commits) {
            for (int i = 0; i < commits; i++) {
                try (WriteTxn txn = backend.begin()) {
                    for (int value = 0; value < VALUES; value++) {
                        txn.put(table, key(last + 1, value), value(last + 1, value));
                    }
                    txn.commit(last + 1);
                }
                last++;
            }
        }

        private StorageException untilFull(StorageBackend backend) {
            while (last < 2 * MEGABYTES) {
                some(backend, 1);
                try {
                    backend.sync();
                } catch (StorageException e) {
                    assertThat(e.kind()).as(e.getMessage()).isEqualTo(StorageException.Kind.FULL);
                    return e;
                }
            }
            throw new AssertionError("more than the volume holds was synced");
        }

        private long deleteInto(StorageBackend backend, Table history) {
            long index = last;
            for (long commit = first; commit <= last; commit++) {
                try (WriteTxn txn = backend.begin()) {
                    for (int value = 0; value < VALUES; value++) {
                        txn.put(history, key(commit, value), value(commit, value));
                        txn.delete(table, key(commit, value));
                    }
                    txn.commit(++index);
                }
                if (commit % KEPT_AS_HISTORY == 0 || commit == last) {
                    try (WriteTxn txn = backend.begin()) {
                        for (long old = Math.max(first, commit - KEPT_AS_HISTORY + 1); old <= commit; old++) {
                            for (int value = 0; value < VALUES; value++) {
                                txn.delete(history, key(old, value));
                            }
                        }
                        txn.commit(++index);
                    }
                }
            }
            return index;
        }

        private long delete(StorageBackend backend) {
            long index = last;
            for (long commit = first; commit <= last; commit++) {
                try (WriteTxn txn = backend.begin()) {
                    for (int value = 0; value < VALUES; value++) {
                        txn.delete(table, key(commit, value));
                    }
                    txn.commit(++index);
                }
                backend.sync();
            }
            return index;
        }

        private void check(StorageBackend backend) {
            for (long commit = first; commit <= last; commit++) {
                check(backend, table, commit);
            }
        }

        private static void check(StorageBackend backend, Table table, long commit) {
            try (ReadView view = backend.openView()) {
                for (int value = 0; value < VALUES; value++) {
                    assertThat(view.getArray(table, key(commit, value))).isEqualTo(value(commit, value));
                }
            }
        }

        private static byte[] key(long commit, int value) {
            return Records.bytes(commit + "/" + value);
        }

        private static byte[] value(long commit, int value) {
            byte[] bytes = new byte[VALUE_BYTES];
            new SplittableRandom(commit * VALUES + value).nextBytes(bytes);
            return bytes;
        }
    }
}
