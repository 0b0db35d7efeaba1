package dev.quoin.testkit.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.testkit.node.JsonClient;
import dev.quoin.testkit.node.LaunchedNode;
import dev.quoin.testkit.node.NodeLauncher;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node starts with the engine, on real threads and files. Skipped if {@code quoin-junit} is not on the
 * test path.
 */
public interface NodeCases extends EngineCases {
    /** Skipped for an engine with an external log, because the kit cannot provide that service to a real node. */
    @Test
    default void aNodeRunsOnIt(@TempDir Path directory) {
        assumeFalse(engine().offers(ConsensusCapability.LOG_ELSEWHERE), "the engine uses an external log");
        NodeLauncher launcher = NodeLauncher.required();
        ConsensusProvider provider = engine().provider();
        List<String> flags = new ArrayList<>(NodeLauncher.flags(provider, engine().config()));
        flags.add("--consensus=" + provider.name());
        for (int incarnation = 0; incarnation < 2; incarnation++) {
            try (LaunchedNode node = launcher.start(directory.resolve("node"), provider, flags, Set.of());
                    JsonClient client = new JsonClient(node.clientUrl())) {
                assertThat(client.get("k")).isEqualTo(incarnation == 0 ? "" : "v");
                assertThat(client.put("k", "v")).isEqualTo(200);
            }
        }
    }
}
