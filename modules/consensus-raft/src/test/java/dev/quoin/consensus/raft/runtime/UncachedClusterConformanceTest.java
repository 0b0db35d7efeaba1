package dev.quoin.consensus.raft.runtime;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/**
 * Runs the inherited tests without an entry cache. If an entry is not applied or sent right away, the reader thread
 * must then load it from disk.
 */
@Tag("full")
class UncachedClusterConformanceTest extends RaftClusterConformanceTest {
    @Override
    protected Map<String, String> config() {
        Map<String, String> config = new HashMap<>(super.config());
        config.put("cache-bytes", "0");
        return config;
    }
}
