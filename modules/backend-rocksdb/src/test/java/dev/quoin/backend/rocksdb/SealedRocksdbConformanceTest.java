package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.backend.support.sealed.SealedBackendProvider;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.MasterKeys;
import dev.quoin.testkit.storage.CrashTests;
import dev.quoin.testkit.storage.DamageTests;
import dev.quoin.testkit.storage.InProcessStorageConformance;
import dev.quoin.testkit.storage.LockTests;
import org.junit.jupiter.api.Tag;

/**
 * Runs the conformance tests on an encrypted RocksDB store. The power-loss tests run only on the unencrypted backend,
 * because they assume that no compaction follows a sync. That assumption does not hold for an encrypted store: it
 * replaces pages, and replacing pages triggers a compaction.
 */
@Tag("full")
class SealedRocksdbConformanceTest extends InProcessStorageConformance implements CrashTests, DamageTests, LockTests {
    /** A provider with the no-argument constructor that the conformance kit requires. */
    public static final class Provider extends SealedBackendProvider {
        public Provider() {
            super(
                    new RocksdbBackendProvider(),
                    KeySealing.on(MasterKeys.parse("test", "a " + "A".repeat(43) + "=")),
                    "this test");
        }
    }

    @Override
    public StorageBackendProvider provider() {
        return new Provider();
    }

    /**
     * Flips only a few bits. The underlying backend detects most damage itself, and its own test already flips many
     * bits.
     */
    @Override
    public int flipsPerFile() {
        return 6;
    }
}
