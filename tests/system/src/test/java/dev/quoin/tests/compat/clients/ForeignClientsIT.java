package dev.quoin.tests.compat.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the programs under {@code tests/clients}. Select them with {@code -Dquoin.clients=go,python,node,rust}. Building
 * them takes longer than running them and requires each language's package registry.
 */
class ForeignClientsIT {

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = "JAVA", mode = EnumSource.Mode.EXCLUDE) // JetcdTest covers jetcd.
    void clientProgramPasses(ForeignClient client) {
        String name = client.name().toLowerCase(Locale.ROOT);
        client.buildOrSkip();
        try (Node node =
                NodeSpec.of(ServerProgram.underTest(), folder.resolve("data")).start()) {
            CommandResult result = client.run(node.ports().clientEndpoint());
            System.out.println(name + ":\n" + result.text());
            assertThat(result.exitCode()).as(result.toString()).isZero();
            assertThat(result.text()).contains("ok ").doesNotContain("failed ");
        }
    }
}
