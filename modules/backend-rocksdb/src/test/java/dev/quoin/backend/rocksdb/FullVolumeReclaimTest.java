package dev.quoin.backend.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.Records;
import dev.quoin.testkit.storage.StorageFixture;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests with generated tables that a compaction on a nearly full volume either fits or does not start.
 * {@code -Dquoin.reclaim.seeds} sets the number of tables.
 */
@Tag("full")
@Tag("gate")
class FullVolumeReclaimTest implements StorageFixture {
    private static final List<Integer> VALUE_BYTES = List.of(8, 400, 1800, 4000, 1 << 20);
    private static final int MAX_ROWS = 60_000;
    private static final int GROUPS = 3;

    @TempDir
    Path directory;

    private long index;

    enum Fate {
        KEPT,
        DELETED,
        DISCARDED
    }

    /** Rows with a common prefix and size. */
    private record Group(int prefix, int rows, int valueBytes, Fate fate) {
        static Group random(int prefix, SplittableRandom random) {
            int valueBytes = VALUE_BYTES.get(random.nextInt(VALUE_BYTES.size()));
            int rows = Math.min(MAX_ROWS, random.nextInt(2 << 20, 36 << 20) / valueBytes);
            // The first group always goes, so that there is something to free.
            return new Group(prefix, rows, valueBytes, Fate.values()[random.nextInt(prefix == 0 ? 1 : 0, 3)]);
        }

        byte[] key(int row) {
            return (prefix + "/" + row).getBytes(US_ASCII);
        }
    }

    @Override
    public StorageBackendProvider provider() {
        return new RocksdbBackendProvider();
    }

    @Override
    public Path folder() {
        return directory;
    }

    static LongStream seeds() {
        long first = Long.getLong("quoin.seed", 1);
        return LongStream.range(first, first + Integer.getInteger("quoin.reclaim.seeds", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void storeStaysWritable(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        List<Group> groups = IntStream.range(0, GROUPS)
                .mapToObj(prefix -> Group.random(prefix, random))
                .toList();
        check(groups, random.nextInt(18, 40), random.nextInt(GROUPS + 1));
    }

    /** Most rows are deleted, but they are small, so their count says little about the bytes that remain. */
    @ParameterizedTest
    @CsvSource({"KEPT, 0, 3", "KEPT, 1, 3", "KEPT, 0, 0", "DELETED, 0, 1"})
    void storeStaysWritableIfTheRemainingRowsAreLarger(Fate large, int blobs, int viewFrom) throws Exception {
        check(
                List.of(
                        new Group(0, MAX_ROWS, 8, Fate.DELETED),
                        new Group(1, 20_000, 1800, large),
                        new Group(2, blobs, 1 << 20, blobs == 0 ? Fate.DELETED : Fate.KEPT)),
                30,
                viewFrom);
    }

    /** Removes the groups in turn, and opens a view before the one with the number {@code viewFrom}. */
    private void check(List<Group> groups, int freeMegabytes, int viewFrom) throws Exception {
        NearlyFullVolume.run(this, freeMegabytes, backend -> fill(backend, groups), backend -> {
            groups.subList(0, viewFrom).forEach(group -> remove(backend, group));
            try (ReadView _ = viewFrom < GROUPS ? backend.openView() : null) {
                groups.subList(viewFrom, GROUPS).forEach(group -> remove(backend, group));
                assertWritableAroundReclaim(backend);
            }
            assertWritableAroundReclaim(backend);
            if (groups.stream().noneMatch(group -> group.fate == Fate.KEPT)) {
                assertThat(backend.stats().diskBytes()).isLessThan(1 << 20);
            }
            try (ReadView view = backend.openView()) {
                for (Group group : groups) {
                    if (group.fate != Fate.DISCARDED) {
                        assertThat(view.get(TWO, group.key(0)) != null).isEqualTo(group.fate == Fate.KEPT);
                    }
                }
            }
        });
    }

    private void fill(StorageBackend backend, List<Group> groups) {
        SplittableRandom random = new SplittableRandom(1);
        try (WriteTxn txn = backend.begin()) {
            for (Group group : groups) {
                for (int row = 0; row < group.rows; row++) {
                    byte[] value = new byte[group.valueBytes];
                    random.nextBytes(value);
                    txn.put(TWO, group.key(row), value);
                }
            }
            txn.commit(++index);
        }
        // A compaction that is still running would change the free space.
        backend.reclaim();
    }

    private void remove(StorageBackend backend, Group group) {
        try (WriteTxn txn = backend.begin()) {
            switch (group.fate) {
                case KEPT -> {}
                case DELETED -> IntStream.range(0, group.rows).forEach(row -> txn.delete(TWO, group.key(row)));
                case DISCARDED -> {
                    byte[] end = (group.prefix + "0").getBytes(US_ASCII);
                    assertThat(txn.discard(TWO, group.key(0), end, 1)).isNull();
                }
            }
            txn.commit(++index);
        }
        backend.sync();
    }

    private void assertWritableAroundReclaim(StorageBackend backend) {
        assertWritable(backend);
        try {
            backend.reclaim();
        } catch (StorageException e) {
            assertThat(e).hasMessageContaining("a compaction needs");
        }
        assertWritable(backend);
    }

    private void assertWritable(StorageBackend backend) {
        Records.commit(backend, ++index, ONE, "k", "v");
        assertThat(backend.sync()).isEqualTo(index);
    }
}
