package dev.quoin.server.assemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecipeFileTest {
    private static final String RECIPE = """
            parts: [consensus-raft, transport-grpc]
            plugins:
              - path: plugins/my store
              - maven: com.example:page:1.10
            repositories:
              company: https://maven.example.com/releases
            defaults:
              transport: [grpc, http]
              auto-compaction-retention: 1.10
            aot-cache: yes
            """;

    @TempDir
    private Path directory;

    @Test
    void keptRecipeMeansTheSame() throws IOException {
        Recipe recipe = read(RECIPE);
        assertThat(recipe.plugins())
                .extracting(Recipe.Plugin::source)
                .containsExactly(directory + "/plugins/my store", "com.example:page:1.10");
        assertThat(read(recipe.yaml()).yaml()).isEqualTo(recipe.yaml()).contains("retention: 1.10", "aot-cache: true");
        assertThat(read("\uFEFF" + RECIPE.replace("\n", " \r\n")).yaml()).isEqualTo(recipe.yaml());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plugins:         | plugin:              | :2: unknown key "plugin"
            - path:          | -                    | :3: a plugin needs either
            page:1.10        | page                 | :4: expected GROUP:ARTIFACT:VERSION
            page:1.10        | page:LATEST          | :4: expected GROUP:ARTIFACT:VERSION
            page:1.10        | page:[1,2)           | :4: expected GROUP:ARTIFACT:VERSION
            //maven          | //me:secret@maven    | :6: expected an https
            [grpc, http]     | {grpc: http}         | :8: expected one value
            aot-cache: yes   | aot-cache: maybe     | :10: expected true or false
            aot-cache: yes   | parts: all           | in line 10: found duplicate key
            transport-grpc]  | transport-grpc       | in line 2
            transport:       | transprot:           | :8: unknown setting "transprot"
            transport:       | backend:             | :8: backend needs one value
            transport:       | force-new-cluster:   | :8: force-new-cluster cannot have a default
            transport:       | wal-dir:             | :8: wal-dir cannot have a default
            [grpc, http]     | ~                    | :8: transport needs one value
            auto-compaction-retention | max-txn-ops | :9:
            auto-compaction-retention | discovery-password | :9: discovery-password holds a secret
            """)
    void errorNamesLine(String right, String wrong, String message) {
        assertThatThrownBy(() -> new PartSet(List.of(), false)
                        .defaults(Map.of(), read(RECIPE.replace(right, wrong)).defaults()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("recipe.yaml", message);
    }

    private Recipe read(String text) throws IOException {
        return RecipeFile.read(Files.writeString(directory.resolve("recipe.yaml"), text));
    }
}
