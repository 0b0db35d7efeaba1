package dev.quoin.backend.mapdb;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.backend.support.sealed.SealedBackendProvider;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.MasterKeys;
import dev.quoin.testkit.storage.FullVolumeTests;
import dev.quoin.testkit.storage.StorageBackendConformance;

/** The whole contract holds for the encrypted store over this backend too. */
class SealedMapdbConformanceTest extends StorageBackendConformance implements FullVolumeTests {
    /** The kit requires a no-argument constructor. */
    public static final class Provider extends SealedBackendProvider {
        public Provider() {
            super(
                    new MapdbBackendProvider(),
                    KeySealing.on(MasterKeys.parse("test", "a " + "A".repeat(43) + "=")),
                    "this test");
        }
    }

    @Override
    public StorageBackendProvider provider() {
        return new Provider();
    }

    /** The backend finds most damage itself, and its own test flips many bits. */
    @Override
    public int flipsPerFile() {
        return 6;
    }
}
