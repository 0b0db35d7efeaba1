package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quoin.api.config.ConfigKey;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageStats;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests a provider's metadata and the files that an open store leaves in its directory. */
@Rule("A provider must have a name that matches [a-z0-9-]+, and descriptions for itself and its keys.")
public interface ProviderTests extends StorageFixture {
    /** The name must be valid in flags and data directories. */
    @Test
    default void nameAndDescriptionFitWhereTheyAreShown() {
        assertThat(provider().name()).matches("[a-z0-9-]+");
        assertThat(provider().description()).isNotBlank().doesNotContain("\n");
        assertThat(provider().configSpec().keys())
                .extracting(ConfigKey::description)
                .noneMatch(String::isBlank);
    }

    /** Backup and copy tools must be able to read everything in the store's directory. */
    @Test
    @Rule("A store must create only regular files and directories.")
    default void directoryHoldsOnlyRegularFilesAndFolders() throws IOException {
        try (StorageBackend backend = open()) {
            Records.commit(backend, 1, ONE, "k", "v");
            backend.sync();
            try (Stream<Path> files = Files.walk(directory())) {
                assertThat(files).allMatch(file -> Files.isRegularFile(file) || Files.isDirectory(file));
            }
        }
    }

    /** A store without any tables can still record an applied index. */
    @Test
    @Rule("A store without tables must still record the applied index.")
    default void opensWithoutTables() {
        try (StorageBackend backend = open(directory())) {
            backend.begin().commit(3);
            assertThat(backend.sync()).isEqualTo(3);
        }
    }

    /** The node polls the statistics every second. */
    @Test
    @Rule("Each statistic must be consistent with the others, or UNKNOWN.")
    default void statisticsCountCommitsAndSyncs() {
        try (StorageBackend backend = open()) {
            for (int i = 1; i <= 5; i++) {
                Records.commit(backend, i, ONE, "k" + i, "v".repeat(1000));
            }
            backend.sync();
            var stats = backend.stats();
            assertThat(stats.commits()).isIn(StorageStats.UNKNOWN, 5L);
            assertThat(stats.syncs()).isNotEqualTo(0).isGreaterThanOrEqualTo(StorageStats.UNKNOWN);
            assertThat(stats.inUseBytes()).isBetween(0L, stats.diskBytes());
            assertThat(stats.reclaimableBytes()).isBetween(StorageStats.UNKNOWN, stats.diskBytes());
            assertThat(stats.diskBytes()).isPositive();
            assertThat(stats.commitNanos()).isGreaterThanOrEqualTo(StorageStats.UNKNOWN);
            assertThat(stats.syncNanos()).isGreaterThanOrEqualTo(StorageStats.UNKNOWN);
            assertThat(stats.memoryBytes()).isGreaterThanOrEqualTo(StorageStats.UNKNOWN);
        }
    }

    /** Uses a table that was not passed to {@code open}. */
    @Test
    @Rule("A call with a table that does not belong to the store must throw IllegalArgumentException.")
    default void rejectsForeignTable() {
        Table foreign = new Table(2, "foreign");
        byte[] key = {1};
        try (StorageBackend backend = open();
                ReadView view = backend.openView();
                WriteTxn txn = backend.begin()) {
            assertThatIllegalArgumentException().isThrownBy(() -> view.get(foreign, key));
            assertThatIllegalArgumentException().isThrownBy(() -> view.cursor(foreign, null, null));
            assertThatIllegalArgumentException().isThrownBy(() -> txn.put(foreign, key, key));
            assertThatIllegalArgumentException().isThrownBy(() -> txn.delete(foreign, key));
        }
    }

    /** Stores 2 MB that cannot be compressed. The sizes may be estimates, so a quarter of that is enough. */
    @Test
    @Rule("diskBytes and inUseBytes must be known, at least as estimates.")
    default void reportedSizesFollowTheData() {
        Random random = new Random(4);
        try (StorageBackend backend = open();
                WriteTxn txn = backend.begin()) {
            for (int i = 0; i < 1000; i++) {
                byte[] value = new byte[2000];
                random.nextBytes(value);
                txn.put(ONE, Records.bytes("k" + i), value);
            }
            txn.commit(1);
            backend.sync();
            assertThat(backend.stats().diskBytes()).as("diskBytes").isGreaterThan(500_000);
            assertThat(backend.stats().inUseBytes()).as("inUseBytes").isGreaterThan(500_000);
        }
        try (StorageBackend backend = open()) {
            assertThat(backend.stats().inUseBytes())
                    .as("inUseBytes after a restart")
                    .isGreaterThan(500_000);
        }
    }
}
