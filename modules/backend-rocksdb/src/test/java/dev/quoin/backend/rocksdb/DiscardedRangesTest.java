package dev.quoin.backend.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.Records;
import dev.quoin.testkit.storage.StorageFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when the files of a discarded range are freed. */
class DiscardedRangesTest implements StorageFixture {
    private static final int RECORDS = 20_000;
    private static final int LARGE_RECORDS = 24;

    @TempDir
    Path directory;

    private Map<String, String> config = Map.of();
    private int keyPadding;
    private int valueBytes = 400;

    @Override
    public StorageBackendProvider provider() {
        return new RocksdbBackendProvider();
    }

    @Override
    public Map<String, String> config() {
        return config;
    }

    @Override
    public Path folder() {
        return directory;
    }

    @Test
    void syncUnlinksTheFilesOnceNoViewNeedsThem() {
        config = Map.of("file-size", "1MiB");
        try (StorageBackend backend = open()) {
            // A merge splits the records into files, but a single file would only be moved.
            fill(backend);
            fill(backend);
            backend.reclaim();
            long full = backend.stats().diskBytes();
            try (ReadView earlier = backend.openView()) {
                discard(backend);
                backend.sync();
                assertThat(Records.all(earlier, TWO)).hasSize(RECORDS);
            }
            Records.commit(backend, 3, ONE, "k", "v");
            backend.sync();
            assertThat(backend.stats().diskBytes()).isLessThan(full / 2);
        }
    }

    @Test
    void overlappingViewsDelayButDoNotStopTheUnlinking() {
        config = Map.of("file-size", "1MiB");
        try (StorageBackend backend = open()) {
            fill(backend);
            fill(backend);
            backend.reclaim();
            long full = backend.stats().diskBytes();
            ReadView older = backend.openView();
            for (int tenths = 1; tenths < 10; tenths++) {
                ReadView newer = backend.openView();
                discard(backend, 0, RECORDS / 10 * tenths);
                older.close();
                older = newer;
                backend.sync();
            }
            assertThat(backend.stats().diskBytes()).isLessThan(full * 2 / 3);
            older.close();
        }
    }

    /** RocksDB would keep the blob files of unlinked files for as long as any file refers to an older one. */
    @Test
    void fileThatRefersToBlobsIsNotUnlinked() {
        config = Map.of("file-size", "1MiB", "blob-size", "256B", "compression", "none");
        try (StorageBackend backend = open()) {
            keyPadding = 200;
            fill(backend);
            fill(backend);
            backend.reclaim();
            List<Path> before = tableFiles();
            discard(backend, 100, RECORDS);
            backend.sync();
            assertThat(tableFiles()).containsAll(before);
        }
    }

    private List<Path> tableFiles() {
        try (Stream<Path> files = Files.list(directory())) {
            // The small file of the applied index may be merged at any time.
            return files.filter(file ->
                            file.toString().endsWith(".sst") && file.toFile().length() > 100_000)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void asksForASyncUntilADiscardIsDurable() {
        try (StorageBackend backend = open()) {
            fill(backend);
            assertThat(backend.wantsSync()).isFalse();
            discard(backend);
            assertThat(backend.wantsSync()).isTrue();
            backend.sync();
            assertThat(backend.wantsSync()).isFalse();
        }
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void quietStoreCompactsTheRemainderAfterARestart() {
        try (StorageBackend backend = open()) {
            fill(backend);
            discard(backend);
        }
        try (StorageBackend backend = open()) {
            long full = backend.stats().diskBytes();
            assertThat(full).as("level 0 is never unlinked").isGreaterThan(RECORDS * 300L);
            awaitDiskBytes(backend, full / 4);
            assertThat(Records.all(backend, TWO)).hasSize(100);
        }
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void quietStoreFreesFewLargeValuesBesideManySmallOnes() {
        try (StorageBackend backend = open()) {
            fillLargeAndSmall(backend);
            long full = backend.stats().diskBytes();
            discardLarge(backend);
            backend.sync();
            awaitDiskBytes(backend, full / 2);
            assertThat(Records.all(backend, TWO)).hasSize(RECORDS);
        }
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void reclaimFreesLargeValuesThatWouldNotFitOnTheVolumeAgain() throws Exception {
        onNearlyFullVolume(35, this::fillLargeAndSmall, backend -> {
            long full = backend.stats().diskBytes();
            discardLarge(backend);
            backend.reclaim();
            assertThat(backend.stats().diskBytes()).isLessThan(full / 2);
            assertThat(Records.all(backend, TWO)).hasSize(RECORDS);
        });
    }

    /** A view keeps the rows if it is older than their tombstone, even if it is newer than the discard. */
    @ParameterizedTest(name = "view before the discard: {0}, defragmentation: {1}")
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    @Tag("full")
    @Tag("gate")
    void nearlyFullVolumeDoesNotCopyLargeValuesAfterSmallOnesAreDiscarded(boolean isEarlier, boolean defragments)
            throws Exception {
        onNearlyFullVolume(20, this::fillLargeAndSmall, backend -> {
            if (!isEarlier) {
                discard(backend, 0, RECORDS);
            }
            try (ReadView view = backend.openView()) {
                if (isEarlier) {
                    discard(backend, 0, RECORDS);
                }
                if (defragments) {
                    assertThatThrownBy(backend::reclaim).hasMessageContaining("a compaction needs");
                } else {
                    backend.sync();
                }
                assertThat(Records.all(view, TWO))
                        .hasSizeGreaterThanOrEqualTo(LARGE_RECORDS + (isEarlier ? RECORDS : 0));
            }
            Records.commit(backend, 3, ONE, "k", "v");
            backend.sync();
            assertThat(directory.toFile().getUsableSpace()).isGreaterThan(20 << 20);
            assertThat(Records.all(backend, TWO)).hasSize(LARGE_RECORDS);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, LARGE_RECORDS})
    @Tag("full")
    @Tag("gate")
    void nearlyFullVolumeFreesDeletedRowsBesideADiscardedRangeAndLiveBlobs(int blobs) throws Exception {
        Consumer<StorageBackend> fill = backend -> {
            fillLarge(backend, blobs);
            fill(backend);
        };
        onNearlyFullVolume(20, fill, backend -> {
            long full = backend.stats().diskBytes();
            deleteFrom(backend, 100);
            discard(backend, 0, 10);
            backend.sync();
            assertThat(backend.stats().diskBytes()).isLessThan(full - RECORDS * 300L);
            assertThat(Records.all(backend, TWO)).hasSize(blobs + 90);
        });
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void reclaimFreesANearlyFullVolumeRightAfterARestart() throws Exception {
        onNearlyFullVolume(20, this::fill, backend -> {
            discard(backend);
            backend.close();
            try (StorageBackend reopened = open()) {
                reopened.reclaim();
                assertThat(reopened.stats().diskBytes()).isLessThan(RECORDS * 100L);
            }
        });
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void shortReadsDoNotKeepReclaimFromFreeingANearlyFullVolume() throws Exception {
        onNearlyFullVolume(20, this::fill, backend -> {
            discard(backend);
            AtomicBoolean isDone = new AtomicBoolean();
            CompletableFuture<Void> reads = CompletableFuture.runAsync(() -> {
                while (!isDone.get()) {
                    try (ReadView _ = backend.openView()) {
                        LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
                    }
                }
            });
            try {
                backend.reclaim();
            } finally {
                isDone.set(true);
                reads.join();
            }
            assertThat(backend.stats().diskBytes()).isLessThan(RECORDS * 100L);
        });
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void nearlyFullVolumeRewritesNoRowsThatAViewKeeps() throws Exception {
        onNearlyFullVolume(20, this::fill, backend -> {
            List<Path> before = tableFiles();
            try (ReadView earlier = backend.openView()) {
                discard(backend, 0, RECORDS);
                backend.sync();
                assertThat(tableFiles()).containsAll(before);
                assertThat(Records.all(earlier, TWO)).hasSize(RECORDS);
            }
        });
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void nearlyFullVolumeRewritesDeletedRowsOnlyOnceWhileAViewKeepsThem() throws Exception {
        onNearlyFullVolume(40, this::fill, backend -> {
            try (ReadView _ = backend.openView()) {
                deleteFrom(backend, 100);
                backend.sync();
                List<Path> rewritten = tableFiles();
                Records.commit(backend, 3, ONE, "k", "v");
                backend.sync();
                assertThat(tableFiles()).containsAll(rewritten);
            }
            Records.commit(backend, 4, ONE, "k", "w");
            backend.sync();
            assertThat(backend.stats().diskBytes()).isLessThan(RECORDS * 100L);
        });
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void nearlyFullVolumeKeepsFreeingRowsThatAreNewerThanAView() throws Exception {
        onNearlyFullVolume(60, backend -> Records.commit(backend, 1, ONE, "k", "v"), backend -> {
            try (ReadView _ = backend.openView()) {
                for (int round = 0; round < 3; round++) {
                    fill(backend);
                    deleteFrom(backend, 0);
                    backend.sync();
                    assertThat(backend.stats().diskBytes()).isLessThan(RECORDS * 100L);
                }
            }
        });
    }

    /** The volume has room for the rows that remain, but for no copy of those that the view keeps. */
    @ParameterizedTest
    @CsvSource({"18, 0", "18, 500", "24, 0", "24, 100"})
    @Tag("full")
    @Tag("gate")
    void nearlyFullVolumeStaysWritableWhileAViewKeepsDeletedRows(int freeMegabytes, int remaining) throws Exception {
        valueBytes = 1800;
        onNearlyFullVolume(freeMegabytes, this::fill, backend -> {
            try (ReadView _ = backend.openView()) {
                deleteFrom(backend, remaining);
                backend.sync();
                assertThatThrownBy(backend::reclaim).hasMessageContaining("a compaction needs");
                Records.commit(backend, 3, ONE, "k", "v");
                backend.sync();
            }
            Records.commit(backend, 4, ONE, "k", "w");
            backend.sync();
            assertThat(backend.stats().diskBytes()).isLessThan(RECORDS * 100L);
        });
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void nearlyFullVolumeFreesRowsThatWereDeletedBeforeAView() throws Exception {
        onNearlyFullVolume(20, this::fill, backend -> {
            deleteFrom(backend, 100);
            try (ReadView _ = backend.openView()) {
                Records.commit(backend, 3, ONE, "k", "v");
                backend.sync();
                assertThat(backend.stats().diskBytes()).isLessThan(RECORDS * 100L);
            }
        });
    }

    /** The range is too small to get a tombstone at the sync, but the volume has no room for its copy. */
    @Test
    @Tag("full")
    @Tag("gate")
    void nearlyFullVolumeFreesASmallRangeBesideDeletedRows() throws Exception {
        valueBytes = 1800;
        onNearlyFullVolume(18, this::fill, backend -> {
            deleteFrom(backend, RECORDS * 18 / 100);
            discard(backend, 0, RECORDS * 18 / 100);
            backend.reclaim();
            assertThat(backend.stats().diskBytes()).isLessThan(RECORDS * 100L);
        });
    }

    private void deleteFrom(StorageBackend backend, int first) {
        try (WriteTxn txn = backend.begin()) {
            for (int i = first; i < RECORDS; i++) {
                txn.delete(TWO, key(i));
            }
            txn.commit(2);
        }
    }

    private void onNearlyFullVolume(long freeMegabytes, Consumer<StorageBackend> fill, Consumer<StorageBackend> test)
            throws Exception {
        NearlyFullVolume.run(this, freeMegabytes, fill, test);
    }

    private void fillLargeAndSmall(StorageBackend backend) {
        fillLarge(backend, LARGE_RECORDS);
        fill(backend);
    }

    /** These values go to blob files. */
    private static void fillLarge(StorageBackend backend, int count) {
        Random random = new Random(2);
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < count; i++) {
                byte[] value = new byte[1 << 20];
                random.nextBytes(value);
                txn.put(TWO, new byte[] {'a', (byte) i}, value);
            }
            txn.commit(1);
        }
    }

    private static void discardLarge(StorageBackend backend) {
        try (WriteTxn txn = backend.begin()) {
            assertThat(txn.discard(TWO, new byte[] {'a'}, new byte[] {'b'}, 1)).isNull();
            txn.commit(2);
        }
    }

    private static void awaitDiskBytes(StorageBackend backend, long atMost) {
        long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (backend.stats().diskBytes() > atMost && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
        assertThat(backend.stats().diskBytes()).isLessThanOrEqualTo(atMost);
    }

    private void fill(StorageBackend backend) {
        Random random = new Random(1);
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < RECORDS; i++) {
                byte[] value = new byte[valueBytes];
                random.nextBytes(value);
                txn.put(TWO, key(i), value);
            }
            txn.commit(2);
        }
        backend.sync();
    }

    private void discard(StorageBackend backend) {
        discard(backend, 0, RECORDS - 100);
    }

    private void discard(StorageBackend backend, int from, int to) {
        try (WriteTxn txn = backend.begin()) {
            assertThat(txn.discard(TWO, key(from), key(to), 1)).isNull();
            txn.commit(2);
        }
    }

    private byte[] key(int number) {
        return ("k%06d".formatted(number) + "p".repeat(keyPadding)).getBytes(US_ASCII);
    }
}
