package dev.quoin.tests.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shell examples of docs/developers/api.md, and compares their output with the page. */
@Tag("gate")
class ApiPageIT {
    private static final Path PAGE = Path.of("../../docs/developers/api.md");
    private static final Pattern EXAMPLE = Pattern.compile("```sh\n([^`]*)```\n\n```text\n([^`]*)```");

    @Test
    void examplesPrintWhatThePageShows(@TempDir Path directory) throws IOException {
        String page = Files.readString(PAGE);
        List<MatchResult> examples = EXAMPLE.matcher(page).results().toList();
        assertThat(examples).isNotEmpty().hasSize((int)
                page.lines().filter("```sh"::equals).count());
        ServerProgram program = ServerProgram.underTest();
        String path = program.executable().getParent() + File.pathSeparator + System.getenv("PATH");
        try (Node node = NodeSpec.of(program, directory.resolve("data")).start()) {
            for (MatchResult example : examples) {
                String output = new Command(List.of("sh", "-ec", example.group(1)))
                        .with("PATH", path)
                        .with("ETCDCTL_ENDPOINTS", node.ports().clientEndpoint())
                        .run("", Duration.ofMinutes(1))
                        .expectSuccess()
                        .text();
                assertThat(output).as(example.group(1)).isEqualTo(example.group(2));
            }
        }
    }
}
