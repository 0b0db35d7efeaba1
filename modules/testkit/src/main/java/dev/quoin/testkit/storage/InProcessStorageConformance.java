package dev.quoin.testkit.storage;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/**
 * The part of the kit that needs neither files nor a second process. Use it for non-persistent backends, such as the
 * in-memory model.
 */
public abstract class InProcessStorageConformance
        implements ProviderTests,
                NameTests,
                OrderTests,
                BoundsTests,
                TransactionTests,
                IterationTests,
                ScanTests,
                AgingTests,
                DiscardTests,
                BufferTests,
                ViewTests,
                EngineReadTests,
                LimitTests,
                ConcurrencyTests,
                SizeTests,
                LongKeyTests,
                ReopenTests,
                IndexTests,
                CloseTests,
                FileTransferTests,
                BulkLoadTests,
                CapabilityTests {
    /** The directory that holds the stores of one test. */
    @TempDir
    public Path folder;

    /** Constructor for subclasses. */
    @SuppressWarnings("NullAway.Init") // JUnit injects the directory
    protected InProcessStorageConformance() {}

    @Override
    public final Path folder() {
        return folder;
    }
}
