package dev.quoin.testkit.storage;

/**
 * The conformance kit for storage backends. Extend it, name the provider, and run it:
 *
 * <pre>{@code
 * class MyBackendConformanceTest extends StorageBackendConformance {
 *     public StorageBackendProvider provider() {
 *         return new MyBackendProvider();
 *     }
 * }
 * }</pre>
 *
 * <p>With {@code quoin-junit} on the test path too, a node is started on the backend.
 *
 * <p>Some tests start further JVMs with the class path, module path and flags of this one.
 * {@link StorageFixture#config} sets configuration keys, for example small buffers that make a short test reach engine
 * behavior that otherwise takes hours.
 */
public abstract class StorageBackendConformance extends InProcessStorageConformance
        implements CrashTests, PowerLossTests, DamageTests, LockTests, NodeTests {
    /** Constructor for subclasses. */
    protected StorageBackendConformance() {}
}
