package dev.quoin.core.etcdformat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.KnobSettings;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.fixture.CountedReads;
import dev.quoin.core.store.KeyHash;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.etcd.files.bbolt.BboltFile;
import dev.quoin.etcd.files.bbolt.BucketCursor;
import dev.quoin.testkit.host.DiskFault;
import dev.quoin.testkit.host.DiskOperation;
import dev.quoin.testkit.host.SimDisk;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.SimSealing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that scanning and sorting give the same hashes and rows as lookups, whatever happens to the scratch space. */
class SortedReadTest {
    private static final Path SCRATCH = Path.of("/scratch");

    @TempDir
    Path directory;

    enum Space {
        AMPLE,
        ENCRYPTED,
        NO_DIRECTORY,
        FILLS_UP,
        WRITE_ERROR,
        READ_ERROR,
        TINY_MEMORY
    }

    @ParameterizedTest
    @EnumSource
    void equalsTheResultOfLookups(Space space) throws Exception {
        for (int seed = 0; seed < 12; seed++) {
            RandomStore made = new RandomStore(seed);
            made.change(100 + seed * 60);
            if (seed % 3 > 0) {
                made.compact(seed % 3 == 1 ? seed : 1000);
                made.change(100);
            }
            made.environment();
            SimDisk disk = disk(space, seed);
            Store sorting = sorting(
                            made.store().backend(),
                            space == Space.TINY_MEMORY ? 200 + 300 * seed : 20_000,
                            seed % 4 * 80)
                    .sortIn(disk, SCRATCH);
            try (StoreView plain = made.store().openView();
                    StoreView view = sorting.openView()) {
                for (long at = plain.revision(); at >= Math.max(1, plain.compacted()); at -= 47) {
                    assertThat(KeyHash.of(view, at)).as("seed %d", seed).isEqualTo(KeyHash.of(plain, at));
                }
            }
            assertThat(fileRows(sorting)).as("seed %d", seed).isEqualTo(fileRows(made.store()));
            assertThat(disk.list(SCRATCH)).isEmpty();
        }
    }

    @Test
    void omitsLargeVersionThatTheRevisionLogLacks() throws Exception {
        RandomStore made = new RandomStore(1);
        made.change(300);
        StorageBackend backend = made.store().backend();
        try (WriteTxn txn = backend.begin()) {
            byte[] key = {'x'};
            txn.put(Tables.HEAD, key, KvRecord.encode(key, 5, 5, 1, new byte[500], 0, 500, 0));
            txn.commit(backend.appliedIndex());
        }
        assertThat(fileRows(sorting(backend, 20_000, 100).sortIn(disk(Space.AMPLE, 1), SCRATCH)))
                .isEqualTo(fileRows(made.store()));
    }

    @Test
    void abandonedBackupsReturnTheirScratchSpace() throws Exception {
        RandomStore made = new RandomStore(1);
        made.change(500);
        CountedReads reads = new CountedReads();
        Store store = sorting(reads.of(made.store().backend()), 40_000, 200).sortIn(disk(Space.AMPLE, 1), SCRATCH);
        for (int i = 0; i < 40; i++) {
            try (Backup backup = Backup.of(store)) {
                for (int chunks = i % 4; chunks > 0; chunks--) {
                    backup.next();
                }
            }
        }
        reads.lookups = 0;
        fileRows(store);
        assertThat(reads.lookups).isLessThan(10);
    }

    @Test
    void limitsPaddingIfLargeAndSmallVersionsAlternate() throws Exception {
        Store plain = Store.open(RandomStore.backend());
        for (int i = 0; i < 600; i++) {
            StoreTxn txn = plain.begin();
            txn.put(Keys.ofLong(i), new byte[8300], 0, i % 2 == 0 ? 8300 : 100, 0);
            txn.endRequest();
            plain.commit(txn, i + 1);
        }
        CountedReads reads = new CountedReads();
        Store store = sorting(reads.of(plain.backend()), 1_000_000, Tuning.DEFAULT.ownLeafBytes())
                .sortIn(disk(Space.AMPLE, 1), SCRATCH);
        try (Backup backup = Backup.of(store)) {
            assertThat(backup.size()).isLessThan(300 * 8400 * 5 / 4);
        }
        assertThat(fileRows(store)).isEqualTo(fileRows(plain));
        assertThat(reads.lookups).isLessThan(100);
    }

    private static SimDisk disk(Space space, int seed) throws IOException {
        SimDisk disk = SimHost.alone(seed).disk();
        if (space != Space.NO_DIRECTORY) {
            disk.createDirectories(SCRATCH);
        }
        if (space == Space.FILLS_UP) {
            disk.setCapacity((1 << 30) + 6000L * seed);
        }
        if (space == Space.ENCRYPTED) {
            disk.setSealing(new SimSealing(new SplittableRandom(seed), true, "key"));
        }
        if (space == Space.WRITE_ERROR || space == Space.READ_ERROR) {
            DiskOperation failing = space == Space.READ_ERROR ? DiskOperation.READ : DiskOperation.WRITE;
            disk.inject(DiskFault.failNth(failing, 1 + seed, "Input/output error"));
        }
        return disk;
    }

    private static Store sorting(StorageBackend backend, int memory, int ownLeafBytes) {
        return Store.open(
                backend,
                Tuning.of(KnobSettings.parse("core.sort-bytes=" + memory + ",core.own-leaf-bytes=" + ownLeafBytes)));
    }

    private List<ByteBuffer> fileRows(Store store) throws Exception {
        Path path = directory.resolve("snapshot");
        Files.deleteIfExists(path);
        BackupTest.write(store, path);
        List<ByteBuffer> rows = new ArrayList<>();
        try (BboltFile file = BboltFile.open(path)) {
            file.check();
            for (BucketCursor row = file.root().bucket(EtcdBuckets.KEY).rows(); row.next(); ) {
                rows.add(ByteBuffer.wrap(Keys.copy(row.key())));
                rows.add(ByteBuffer.wrap(Keys.copy(row.value())));
            }
        }
        return rows;
    }
}
