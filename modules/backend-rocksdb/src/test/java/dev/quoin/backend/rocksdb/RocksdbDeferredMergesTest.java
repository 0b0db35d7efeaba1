package dev.quoin.backend.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.StorageFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a large table defers its merges only while writes are heavy. */
@Tag("full")
class RocksdbDeferredMergesTest implements StorageFixture {
    private static final Pattern MERGE_OPTION = Pattern.compile("(level0_\\w+|max_bytes_for_level_base"
            + "|target_file_size_base|bottommost_file_compaction_delay|compression_per_level|block_size)=.*");

    @TempDir
    Path folder;

    @Override
    public StorageBackendProvider provider() {
        return new RocksdbBackendProvider();
    }

    @Override
    public Map<String, String> config() {
        return Map.of("file-size", "1MiB");
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Test
    void usualOptionsReturnAfterHeavyWrites() throws IOException {
        try (StorageBackend backend = open()) {
            assertOptionsDuringHeavyWrites(backend, ONE, "max_bytes_for_level_base=" + (16 << 20));
        }
    }

    @Test
    void usualOptionsReturnToARarelyReadTableWithDiscardedRanges() throws IOException {
        try (StorageBackend backend = open()) {
            try (WriteTxn txn = backend.begin()) {
                assertThat(txn.discard(TWO, new byte[] {1}, new byte[] {2}, 1)).isNull();
                txn.commit(1);
            }
            assertOptionsDuringHeavyWrites(
                    backend,
                    TWO,
                    "target_file_size_base=" + (256 << 10),
                    "bottommost_file_compaction_delay=900",
                    "compression_per_level=kLZ4Compression" + ":kLZ4Compression".repeat(NativeOptions.LEVELS - 1),
                    "block_size=" + (16 << 10));
        }
    }

    /** Writes until the options change, checks them, and waits for the usual ones. */
    private void assertOptionsDuringHeavyWrites(StorageBackend backend, Table table, String... expected)
            throws IOException {
        Random random = new Random(1);
        long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        List<String> usual = mergeOptions();
        while (mergeOptions().equals(usual) && System.nanoTime() - deadline < 0) {
            try (WriteTxn txn = backend.begin()) {
                for (int i = 0; i < 4000; i++) {
                    byte[] value = new byte[1000];
                    random.nextBytes(value);
                    txn.put(table, ("key" + i).getBytes(US_ASCII), value);
                }
                txn.commit(backend.appliedIndex() + 1);
            }
            LockSupport.parkNanos(Duration.ofMillis(250).toNanos());
        }
        assertThat(mergeOptions()).isNotEqualTo(usual).contains(expected);
        while (!mergeOptions().equals(usual) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(Duration.ofMillis(250).toNanos());
        }
        assertThat(mergeOptions()).isEqualTo(usual);
    }

    @Test
    void storeOpensWithTheStallTriggersOfDeferredMerges() throws IOException {
        open().close();
        assertThat(mergeOptions())
                .filteredOn(line -> line.contains("_writes_trigger"))
                .containsOnly("level0_slowdown_writes_trigger=48", "level0_stop_writes_trigger=64");
    }

    /** Returns the options for the merges of all tables, from the latest file in which RocksDB has recorded them. */
    private List<String> mergeOptions() throws IOException {
        try (Stream<Path> files = Files.list(directory())) {
            Path latest = files.filter(file -> file.getFileName().toString().matches("OPTIONS-\\d+"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            return Files.readAllLines(latest).stream()
                    .map(String::strip)
                    .filter(MERGE_OPTION.asMatchPredicate())
                    .toList();
        }
    }
}
