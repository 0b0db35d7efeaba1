package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.testkit.node.JsonClient;
import dev.quoin.testkit.node.LaunchedNode;
import dev.quoin.testkit.node.NodeLauncher;
import dev.quoin.testkit.rule.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that a node starts on the backend and recovers its data. Skipped without {@code quoin-junit} on the test path.
 */
@Rule("A member must run on the backend, and keep its keys across restarts.")
public interface NodeTests extends StorageFixture {
    /** Written keys survive a restart, whether they are recovered from the store or from the log. */
    @Test
    default void aNodeRunsOnIt() {
        NodeLauncher launcher = NodeLauncher.required();
        StorageBackendProvider provider = provider();
        List<String> flags = new ArrayList<>(NodeLauncher.flags(provider, config()));
        flags.add("--backend=" + provider.name());
        for (int life = 0; life < 3; life++) {
            try (LaunchedNode node = launcher.start(folder().resolve("node"), provider, flags, Set.of());
                    JsonClient client = new JsonClient(node.clientUrl())) {
                for (int before = 0; before < life; before++) {
                    assertThat(client.get("life-" + before)).isEqualTo("lived");
                }
                assertThat(client.put("life-" + life, "lived")).isEqualTo(200);
            }
        }
    }
}
