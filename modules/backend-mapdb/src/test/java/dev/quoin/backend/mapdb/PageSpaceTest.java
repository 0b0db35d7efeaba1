package dev.quoin.backend.mapdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.quoin.api.host.KnobSettings;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageStats;
import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.DirectoryLock;
import dev.quoin.testkit.storage.Records;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the bookkeeping of pages that readers pin and that a tree copy writes. */
@Isolated("measures the heap")
class PageSpaceTest {
    private static final Table TABLE = new Table(0, "one");

    @TempDir
    Path directory;

    @Test
    void heapDoesNotGrowWithCommitsWhileAStateIsPinned() {
        try (PageSpace space = openSpace()) {
            // The page numbers of a 4 GiB file. A set that contains such a page takes 128 KiB.
            for (int i = 0; i < 1 << 20; i++) {
                space.allocate();
            }
            PageSpace.State pinned = space.state();
            assertThat(space.acquire(pinned)).isTrue();
            long before = liveHeap();
            for (int i = 0; i < 64; i++) {
                BitSet replaced = new BitSet();
                replaced.set((1 << 20) - i);
                commit(space, replaced);
                space.recycle();
            }
            assertThat(liveHeap() - before).isLessThan(3 << 20);
            assertThat(space.freePages()).isZero();
            space.release(pinned);
            space.recycle();
            assertThat(space.freePages()).isEqualTo(64);
        }
    }

    @Test
    void uncommittedPagesNeedLittleHeap() {
        int pages = 30_000;
        try (PageSpace space = openSpace()) {
            WritableVolume volume = WritableVolume.fresh(space, 16);
            volume.putLong(0, 1);
            long before = liveHeap();
            for (long page = 0; page < pages; page++) {
                volume.putLong(page * PageFile.SIZE, page);
            }
            assertThat(liveHeap() - before).isLessThan(32L * pages);
            assertThat(volume.getLong(777L * PageFile.SIZE)).isEqualTo(777);
            volume.rollback();
            assertThat(space.usedPages() * PageFile.SIZE).isEqualTo(PageSpace.MIN_BYTES);
        }
    }

    @Test
    void pagesThatOnlyAViewNeedsAreNotInUse() {
        MapdbBackendProvider provider = new MapdbBackendProvider();
        try (StorageBackend backend = provider.open(
                        provider.configSpec().read(Map.of()), new StorageBackendContext(directory, List.of(TABLE)));
                ReadView view = backend.openView()) {
            for (int i = 1; i <= 40; i++) {
                Records.commit(backend, i, TABLE, "key", "v".repeat(200_000));
                backend.sync();
            }
            StorageStats stats = backend.stats();
            assertThat(stats.diskBytes() - stats.inUseBytes()).isGreaterThan(6_000_000);
            assertThat(Records.all(view, TABLE)).isEmpty();
        }
    }

    /** A defragmentation step commits and recycles before it packs, and packing may be slow or fail. */
    @Test
    void opensViewInTheMiddleOfADefragmentationStep() {
        MapdbConfig config = MapdbConfig.from(MapdbConfig.SPEC.read(Map.of()), Tuning.of(KnobSettings.ofProcess()));
        PageSpace space = openSpace();
        MapdbStore store =
                new MapdbStore(config, directory, DirectoryLock.acquire(directory), space, List.of("one"), false);
        try {
            commit(space, new BitSet());
            space.recycle();
            assertTimeoutPreemptively(
                    Duration.ofSeconds(10), () -> store.openView().close());
        } finally {
            store.close();
        }
    }

    private PageSpace openSpace() {
        return new PageSpace(new PageFile(directory.resolve("PAGES")));
    }

    private static void commit(PageSpace space, BitSet replaced) {
        PageSpace.State state = space.state();
        space.commit(state.table().new Change(), state.root().length(), 0, replaced, false);
    }

    /** Collects several times, because the serial collector removes all garbage only in every 4th full collection. */
    private static long liveHeap() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            ManagementFactory.getMemoryMXBean().gc();
            // The current usage would include the allocation buffers that threads have taken since the collection.
            long used = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getType() == MemoryType.HEAP)
                    .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                    .sum();
            least = Math.min(least, used);
        }
        return least;
    }
}
