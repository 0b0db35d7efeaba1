package dev.quoin.testkit.storage;

/**
 * The conformance kit for storage backends. Extend it, supply the provider, and run it:
 *
 * <pre>{@code
 * class MyBackendConformanceTest extends StorageBackendConformance {
 *     public StorageBackendProvider provider() {
 *         return new MyBackendProvider();
 *     }
 * }
 * }</pre>
 *
 * <p>If {@code quoin-junit} is also on the test path, the kit starts a node on the backend.
 *
 * <p>Some tests start child JVMs with the class path, module path and flags of the test JVM. Override
 * {@link StorageFixture#config} to set configuration keys. For example, small buffers let a short test trigger engine
 * behavior that would otherwise take hours to reach.
 */
public abstract class StorageBackendConformance extends InProcessStorageConformance
        implements SyncedReadTests, CrashTests, PowerLossTests, DurabilityTests, DamageTests, LockTests, NodeTests {
    /** Constructor for subclasses. */
    protected StorageBackendConformance() {}
}
