package dev.quoin.junit.consensus;

import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.consensus.sharedlog.runtime.SharedLogEngineProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class SharedLogInRealTimeTest extends RealTimeConformance {
    @TempDir
    private Path directory;

    @Override
    protected ConsensusProvider provider() {
        return new SharedLogEngineProvider();
    }

    @Override
    protected Map<String, String> config() {
        return Map.of("snapshot-catchup-entries", "10");
    }

    @Override
    protected List<String> newClusterFlags() {
        return List.of("--log=folder", "--folder-path=" + directory.resolve("log"));
    }
}
