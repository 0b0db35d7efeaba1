package dev.quoin.consensus.raft.runtime;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Without a cache, every entry that is applied or sent late comes through the reader thread. */
@Tag("full")
class UncachedClusterConformanceTest extends RaftClusterConformanceTest {
    @Override
    protected Map<String, String> config() {
        Map<String, String> config = new HashMap<>(super.config());
        config.put("cache-bytes", "0");
        return config;
    }
}
