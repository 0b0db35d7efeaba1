package dev.quoin.junit.consensus;

import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.consensus.raft.runtime.RaftProvider;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("full")
class RaftInRealTimeTest extends RealTimeConformance {
    @Override
    protected ConsensusProvider provider() {
        return new RaftProvider();
    }

    @Override
    protected Map<String, String> config() {
        return Map.of("snapshot-catchup-entries", "10");
    }
}
