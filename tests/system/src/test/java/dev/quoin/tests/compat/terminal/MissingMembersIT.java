package dev.quoin.tests.compat.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@code quoinctl top} shows members that are not running. */
class MissingMembersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private static List<String> quoinctl(Node node, String... words) {
        Path tool = ServerProgram.underTest().executable().resolveSibling("quoinctl");
        List<String> all = new ArrayList<>(
                List.of(tool.toString(), "--endpoints=" + node.ports().clientEndpoint()));
        all.addAll(List.of(words));
        return new Command(all).run("", TIMEOUT).expectSuccess().text().lines().toList();
    }

    @Test
    void aMemberThatWasNeverStartedIsShown() {
        try (Node node = NodeSpec.of(ServerProgram.underTest(), folder).start()) {
            quoinctl(node, "member", "add", "later", "--learner", "--peer-urls=http://127.0.0.1:1");
            List<String> screen = quoinctl(node, "top", "--once", "--interval=100ms");
            assertThat(screen).first().asString().startsWith("members 1 of 2 ");
            assertThat(screen)
                    .filteredOn(line -> line.contains("http://127.0.0.1:1 "))
                    .singleElement()
                    .asString()
                    .contains("unstarted")
                    .containsPattern("member [0-9a-f]+$");
        }
    }
}
