package dev.quoin.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ConsensusProvider;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a forced start raises the revision, also on an engine that the server does not know. */
@Timeout(300)
class ForcedStartTest {
    private final JsonTestClient client = new JsonTestClient();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"raft", "renamed"})
    void keepsTheKeysAndCompactsEveryEarlierRevision(String engine) throws Exception {
        try (QuoinServer server = start("--consensus=" + engine)) {
            client.put(server.clientUrl(), "k", "kept");
        }
        try (QuoinServer server = start("--consensus=" + engine, "--force-new-cluster")) {
            assertThat(client.get(server.clientUrl(), "k")).isEqualTo("kept");
            String lost = "{\"key\":\"" + JsonTestClient.base64("k") + "\",\"revision\":1000000000000}";
            assertThat(client.post(server.clientUrl(), "/v3/kv/range", lost).body())
                    .contains("has been compacted");
        }
    }

    private QuoinServer start(String... flags) {
        ConsensusProvider raft = ServiceLoader.load(ConsensusProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.name().equals("raft"))
                .findFirst()
                .orElseThrow();
        ConsensusProvider renamed = (ConsensusProvider) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ConsensusProvider.class},
                (_, method, arguments) -> method.getName().equals("name") ? "renamed" : method.invoke(raft, arguments));
        return QuoinServer.builder()
                .dataFolder(directory.resolve("data"))
                .plugin(renamed)
                .flags(flags)
                .start();
    }
}
