package dev.quoin.testkit.storage;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.Table;
import java.nio.file.Path;
import java.util.Map;

/** The read tests, on a store whose data has a given placement. */
record PlacedReads(StorageFixture fixture, Path folder, PlacingBackend.Placement placement)
        implements OrderTests,
                BoundsTests,
                TransactionTests,
                IterationTests,
                ScanTests,
                BufferTests,
                ViewTests,
                SizeTests,
                LongKeyTests {
    @Override
    public StorageBackendProvider provider() {
        return fixture.provider();
    }

    @Override
    public Map<String, String> config() {
        return fixture.config();
    }

    @Override
    public StorageBackend open(Path directory, Table... tables) {
        return PlacingBackend.open(() -> fixture.open(directory, tables), placement);
    }
}
