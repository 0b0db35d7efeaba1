package dev.quoin.backend.mapdb;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.backend.support.sealed.SealedBackendProvider;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.MasterKeys;
import dev.quoin.testkit.storage.CrashTests;
import dev.quoin.testkit.storage.DamageTests;
import dev.quoin.testkit.storage.DurabilityTests;
import dev.quoin.testkit.storage.FullVolumeTests;
import dev.quoin.testkit.storage.HeapTests;
import dev.quoin.testkit.storage.InProcessStorageConformance;
import dev.quoin.testkit.storage.LockTests;
import dev.quoin.testkit.storage.NodeTests;
import dev.quoin.testkit.storage.PowerLossTests;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the conformance tests on an encrypted MapDB store. */
@Tag("full")
class SealedMapdbConformanceTest extends InProcessStorageConformance
        implements CrashTests, PowerLossTests, DamageTests, LockTests, NodeTests, FullVolumeTests, HeapTests {

    /** A provider with the no-argument constructor that the conformance kit requires. */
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

    /**
     * Flips only a few bits. The underlying backend detects most damage itself, and its own test already flips many
     * bits.
     */
    @Override
    public int flipsPerFile() {
        return 6;
    }

    private record Durability(StorageBackendProvider provider, Path folder) implements DurabilityTests {}

    /** Runs only the small durability tests, because encryption is slow without C2. */
    @Test
    @Tag("gate")
    @SuppressWarnings("JUnitMethodInvoked")
    void storeAndCheckpointSurvivePowerLoss() throws Exception {
        new Durability(provider(), folder().resolve("store")).survivesPowerLossAtEverySync();
        new Durability(provider(), folder().resolve("checkpoint")).checkpointSurvivesPowerLoss();
    }
}
