package dev.quoin.tests.compat.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code top --by} and {@code diagnose} against three members with users. */
class CostCommandsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String ROOT = "--user=root:pw";
    private static final String ANN = "--user=ann:pw";

    @TempDir
    Path directory;

    private static CommandResult quoinctl(Node node, String input, String line) {
        Path tool = ServerProgram.underTest().executable().resolveSibling("quoinctl");
        List<String> words = new ArrayList<>(List.of(
                tool.toString(),
                "--dial-timeout=30s",
                "--endpoints=" + node.ports().clientEndpoint()));
        words.addAll(List.of(line.split(" ")));
        return new Command(words).run(input, TIMEOUT);
    }

    private static String output(Node node, String line) {
        return quoinctl(node, "", line).expectSuccess().text();
    }

    @Test
    void namesTheClientsOfOtherMembersAndTheMembersThatAreDown() throws IOException {
        try (ProcessCluster cluster =
                ProcessCluster.of(directory, 3).flag("--bcrypt-cost", "4").launch()) {
            cluster.awaitReady(TIMEOUT);
            Node first = cluster.node(0);
            Node second = cluster.node(1);
            for (String line : List.of(
                    "user add root:pw",
                    "user add ann:pw",
                    "role add app",
                    "role grant-permission app --prefix readwrite /app/",
                    "user grant-role ann app",
                    "auth enable")) {
                output(first, line);
            }
            String puts = IntStream.range(0, 100)
                    .mapToObj(i -> "put /app/prod/" + i + " v\n")
                    .collect(Collectors.joining());
            quoinctl(first, "\n" + puts + "\n\n", ROOT + " txn").expectSuccess();
            quoinctl(second, "v".repeat(1 << 20), ANN + " put /app/blobs/1").expectSuccess();
            output(second, ANN + " del --prefix /app/prod/");

            assertThat(output(first, ROOT + " top --prefixes --sort=received --interval=100ms --window=1h"))
                    .containsPattern("\nPREFIX .*\n/app/blobs/ ");
            assertThat(quoinctl(first, "", ANN + " diagnose").errors()).contains("needs the role root");

            Path file = directory.resolve("support.json");
            String report = output(first, ROOT + " diagnose --support-file=" + file);
            assertThat(report).contains("A mass deletion of 100 keys under /app/prod/ by user ann at 127.0.0.1.");
            JsonObject support = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
            assertThat(support.getAsJsonArray("members"))
                    .hasSize(3)
                    .allSatisfy(member -> assertThat(
                                    member.getAsJsonObject().get("minutes").toString())
                            .contains("\"syncs\":{\"count\"", "\"round_trips\":{\"count\"", "\"pauses\":{\"count\""));
            String revert = report.lines()
                    .filter(line -> line.contains("quoinctl revert"))
                    .findFirst()
                    .orElseThrow()
                    .replaceAll(".*quoinctl | --dry-run", "");
            output(first, ROOT + " " + revert + " --yes");
            assertThat(output(first, ROOT + " get --prefix /app/prod/ --keys-only"))
                    .contains("/app/prod/99");

            cluster.node(2).kill();

            JsonObject top = JsonParser.parseString(output(first, ROOT + " top --by=user --interval=100ms -w json"))
                    .getAsJsonObject();
            assertThat(top.getAsJsonObject("costs")
                            .getAsJsonObject("unasked_members")
                            .keySet())
                    .containsExactly(cluster.specs().get(2).name());
        }
    }
}
