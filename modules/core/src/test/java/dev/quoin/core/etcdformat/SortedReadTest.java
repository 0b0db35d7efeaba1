package dev.quoin.core.etcdformat;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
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
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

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
    @Tag("full")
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

    @Test
    @Tag("full")
    void sortsOnlyTheSmallVersionsOfAVeryLargeStore() throws Exception {
        Store plain = alternating(3000, 10_000);
        CountedReads reads = new CountedReads();
        SimDisk disk = disk(Space.AMPLE, 1);
        // Beyond the margin of 1 GiB, the volume has 20% of the store's size.
        disk.setCapacity((1 << 30) + 6_000_000);
        Store store = sorting(reads.of(plain.backend()), 100_000, Tuning.DEFAULT.ownLeafBytes())
                .sortIn(disk, SCRATCH);
        assertThat(warnings(() ->
                        assertThat(fileRows(store).equals(fileRows(plain))).isTrue()))
                .isEmpty();
        assertThat(reads.lookups).isLessThan(100);
    }

    @Test
    void sortCapacityDoesNotDependOnTheSizeOfVersions() throws Exception {
        Store plain = alternating(300, 10_000);
        CountedReads reads = new CountedReads();
        Store store = sorting(reads.of(plain.backend()), 100_000, 0).sortIn(disk(Space.AMPLE, 1), SCRATCH);
        assertThat(fileRows(store)).isEqualTo(fileRows(plain));
        assertThat(reads.lookups).isLessThan(100);
    }

    @ParameterizedTest
    @CsvSource({"FILLS_UP, 100000, too little free disk space", "AMPLE, 2000, too little memory"})
    void logsTheReasonForLookups(Space space, int memory, String reason) throws Exception {
        Store store = sorting(alternating(300, 300).backend(), memory, 0).sortIn(disk(space, 1), SCRATCH);
        assertThat(warnings(() -> fileRows(store))).singleElement().asString().contains(reason);
    }

    @Test
    void smallStoreLogsNoWarning() throws Exception {
        assertThat(warnings(() -> fileRows(alternating(10, 300)))).isEmpty();
    }

    /** Returns a store in which each version of the given size follows one of 300 bytes. */
    private static Store alternating(int pairs, int valueBytes) {
        Store store = Store.open(RandomStore.backend());
        byte[] value = new byte[valueBytes];
        for (int i = 0; i < 2 * pairs; i++) {
            StoreTxn txn = store.begin();
            txn.put(Keys.ofLong(Long.reverse(i + 1)), value, 0, i % 2 == 0 ? 300 : valueBytes, 0);
            txn.endRequest();
            store.commit(txn, i + 1);
        }
        return store;
    }

    /** Returns the lines that sorts log on this thread during an action. */
    private static List<String> warnings(Callable<?> action) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger("dev.quoin.core.sort");
        Level level = logger.getLevel();
        List<String> lines = new ArrayList<>();
        Thread caller = Thread.currentThread();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (Thread.currentThread().equals(caller)) {
                    lines.add(event.getMessage() + event.getKeyValuePairs());
                }
            }
        };
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.WARN);
        try {
            action.call();
        } finally {
            logger.setLevel(level);
            logger.detachAppender(appender);
        }
        return lines;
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
