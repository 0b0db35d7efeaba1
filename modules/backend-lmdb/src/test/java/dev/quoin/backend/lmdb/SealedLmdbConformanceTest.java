package dev.quoin.backend.lmdb;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.backend.support.sealed.SealedBackendProvider;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.MasterKeys;
import dev.quoin.testkit.storage.CrashTests;
import dev.quoin.testkit.storage.DamageTests;
import dev.quoin.testkit.storage.FullVolumeTests;
import dev.quoin.testkit.storage.HeapTests;
import dev.quoin.testkit.storage.InProcessStorageConformance;
import dev.quoin.testkit.storage.LockTests;
import dev.quoin.testkit.storage.NodeTests;
import dev.quoin.testkit.storage.PowerLossTests;
import org.junit.jupiter.api.Tag;

/** Runs the conformance tests on an encrypted LMDB store. */
@Tag("full")
class SealedLmdbConformanceTest extends InProcessStorageConformance
        implements CrashTests, PowerLossTests, DamageTests, LockTests, NodeTests, FullVolumeTests, HeapTests {
    /** A provider with the no-argument constructor that the conformance kit requires. */
    public static final class Provider extends SealedBackendProvider {
        public Provider() {
            super(
                    new LmdbBackendProvider(),
                    KeySealing.on(MasterKeys.parse("test", "a " + "A".repeat(43) + "=")),
                    "this test");
        }
    }

    @Override
    public StorageBackendProvider provider() {
        return new Provider();
    }

    /**
     * Flips only a few bits. The LMDB backend detects most damage before the encryption layer sees it, and the
     * unencrypted LMDB test already flips many bits.
     */
    @Override
    public int flipsPerFile() {
        return 6;
    }
}
