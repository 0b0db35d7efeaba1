package dev.quoin.tests.integration.durability;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.KnobSettings;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.store.Compaction;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.testkit.crash.Workload;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.tests.harness.TinyStructures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the power while history generations begin, drain and are discarded. The recovered store must equal a store that
 * has no generations and no record cache, also after it has applied the lost entries again.
 */
@Tag("full")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GenerationsPowerLossTest {
    /** The entries from one compaction request to the next. */
    private static final int INTERVAL = 4;

    private static final int LAST_INDEX = 3 * INTERVAL + 1;
    private static final int REVISIONS_PER_ENTRY = 6;
    private static final int KEPT_REVISIONS = 7;
    private static final int KEYS = 20;
    private static final int STEP_ROWS = 2;

    /** The retained revisions after each entry, by index. */
    private static final List<List<String>> EXPECTED = new ArrayList<>();

    private static long finalBytes;

    @TempDir
    Path directory;

    @BeforeAll
    static void applyWithoutGenerations(@TempDir Path dataDir) {
        try (StorageBackend backend = RealFiles.openStore(dataDir, "lmdb")) {
            Replica flat = new Replica(Store.open(backend));
            for (int index = 0; index <= LAST_INDEX; index++) {
                flat.applyUpTo(index);
                flat.finishCompaction();
                EXPECTED.add(Retained.of(flat.store));
            }
            assertThat(flat.store.generations()).isZero();
            finalBytes = flat.store.inUseBytes();
        }
    }

    @Test
    @Tag("gate")
    void rocksdbKeepsRetainedRevisions() throws Exception {
        explore("rocksdb");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lmdb", "mapdb"})
    void backendThatDeletesRowsKeepsRetainedRevisions(String backend) throws Exception {
        explore(backend);
    }

    private void explore(String backend) throws Exception {
        Path root = Files.createDirectory(directory.resolve("disk")).toRealPath();
        CrashExplorer.Verifier verifier = (copy, acknowledged) -> {
            try (StorageBackend recovered = RealFiles.openStore(copy.resolve("data"), backend)) {
                assertThat(recovered.appliedIndex()).isGreaterThanOrEqualTo(acknowledged);
                verify(Replica.withTinyStructures(recovered));
            }
        };
        RealFiles.explorer(root, verifier).run(Writer.class, List.of(root + "/data", backend));
    }

    private static void verify(Replica recovered) {
        List<String> expected = EXPECTED.get(recovered.index());
        try {
            assertThat(Retained.of(recovered.store)).as("after recovery").isEqualTo(expected);
            recovered.finishCompaction();
            assertThat(Retained.of(recovered.store)).as("after compaction").isEqualTo(expected);
            recovered.applyUpTo(LAST_INDEX);
            recovered.finishCompaction();
            assertThat(Retained.of(recovered.store)).as("after replay").isEqualTo(EXPECTED.getLast());
            assertThat(recovered.store.inUseBytes()).isEqualTo(finalBytes);
        } finally {
            recovered.store.records().releaseAll();
        }
    }

    /** A store that applies a fixed log. Each entry follows from its index. */
    private static final class Replica {
        private final Store store;
        private final Compaction compaction;

        Replica(Store store) {
            this.store = store;
            this.compaction = new Compaction(store, STEP_ROWS, SimHost.alone(1).clock());
        }

        static Replica withTinyStructures(StorageBackend backend) {
            Tuning tuning = Tuning.of(KnobSettings.parse(TinyStructures.KNOBS));
            return new Replica(Store.open(backend, tuning, TinyStructures.CACHE_BYTES));
        }

        int index() {
            return Math.toIntExact(store.backend().appliedIndex());
        }

        void applyUpTo(int last) {
            for (int index = index() + 1; index <= last; index++) {
                Random random = new Random(index);
                StoreTxn txn = store.begin();
                for (int i = 0; i < REVISIONS_PER_ENTRY; i++) {
                    if (random.nextInt(4) == 0) {
                        txn.delete(key(random));
                    }
                    // Only small records fit into the tiny cache. Large ones make the history the largest table.
                    put(txn, key(random), random.nextInt(20, 150), random);
                    put(txn, "large".getBytes(US_ASCII), 1000, random);
                    txn.endRequest();
                }
                if (index % INTERVAL == 0) {
                    txn.compact(txn.revision() - KEPT_REVISIONS);
                    txn.planGenerations(true);
                }
                store.commit(txn, index);
            }
        }

        private static void put(StoreTxn txn, byte[] key, int valueBytes, Random random) {
            byte[] value = new byte[valueBytes];
            random.nextBytes(value);
            txn.put(key, value, 0, valueBytes, 0);
        }

        private static byte[] key(Random random) {
            return ("key" + random.nextInt(KEYS)).getBytes(US_ASCII);
        }

        void finishCompaction() {
            while (compaction.isPending()) {
                compaction.step();
            }
        }
    }

    /** Applies the log, and syncs in each state of the generations. */
    static final class Writer {
        private final Workload workload;
        private final Replica replica;
        private final Store store;

        private Writer(Workload workload, StorageBackend backend) {
            this.workload = workload;
            this.replica = Replica.withTinyStructures(backend);
            this.store = replica.store;
        }

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                workload.skipCrashes();
                Path dataDir = Path.of(arguments[0]);
                Writer writer = new Writer(workload, RealFiles.openStore(dataDir, arguments[1]));
                writer.beginGenerations();
                writer.drainGeneration();
                if (arguments[1].equals("rocksdb")) {
                    writer.mergeHistory();
                    Path history = largestSstFile(dataDir);
                    writer.discardGenerations();
                    assertThat(history).as("the file of the old generations").doesNotExist();
                } else {
                    writer.discardGenerations();
                }
            });
        }

        private void beginGenerations() {
            replica.applyUpTo(INTERVAL);
            replica.finishCompaction();
            workload.acknowledge(store.backend().sync());
            assertThat(store.generations()).isZero();

            workload.begin("the first generations");
            replica.applyUpTo(2 * INTERVAL - 1);
            assertThat(store.generations()).isGreaterThanOrEqualTo(3);
            assertThat(store.records().hits()).isPositive();
            sync();
        }

        /** Syncs after the compaction has discarded one generation, and has begun with the next. */
        private void drainGeneration() {
            workload.begin("an unfinished compaction");
            replica.applyUpTo(2 * INTERVAL);
            int before = store.generations();
            while (store.generations() == before) {
                assertThat(replica.compaction.step()).isFalse();
            }
            assertThat(replica.compaction.step()).isFalse();
            sync();
        }

        /** Merges the history into the store's largest file, which the next compaction makes obsolete. */
        private void mergeHistory() {
            workload.skipCrashes();
            replica.finishCompaction();
            replica.applyUpTo(2 * INTERVAL + 1);
            store.backend().sync();
            store.backend().reclaim();
        }

        /** Discards generations before the request is durable. A crash that loses the request still needs them. */
        private void discardGenerations() {
            workload.begin("a compaction that discards generations");
            replica.finishCompaction();
            replica.applyUpTo(3 * INTERVAL);
            int before = store.generations();
            replica.finishCompaction();
            assertThat(store.generations()).isLessThan(before);
            sync();
        }

        private void sync() {
            workload.returned(store.backend().sync());
        }

        private static Path largestSstFile(Path dataDir) throws IOException {
            try (Stream<Path> files = Files.walk(dataDir)) {
                return files.filter(file -> file.toString().endsWith(".sst"))
                        .max(Comparator.comparingLong(file -> file.toFile().length()))
                        .orElseThrow();
            }
        }
    }
}
