package dev.quoin.tests.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the manifests used by the other tests match the rendered Helm chart. Requires {@code helm} on
 * {@code PATH}. {@code -Dquoin.page.write=true} regenerates the manifests.
 */
class ChartIT {
    private static final Path CHART = Image.DEPLOY.resolve("kubernetes/chart");
    private static final Path RENDERED = Image.DEPLOY.resolve("kubernetes/statefulset.yaml");
    private static final String HEAD =
            "# Helm makes these manifests of deploy/kubernetes/chart: helm template quoin chart\n";

    @Test
    void manifestsMatchChart() throws IOException {
        String made = render();
        if (Boolean.getBoolean("quoin.page.write")) {
            Files.writeString(RENDERED, HEAD + made.replaceAll("\n+---", "\n---"));
        }
        assertThat(Files.readString(RENDERED)).startsWith(HEAD);
        assertThat(Manifest.documents(Files.readString(RENDERED)))
                .containsExactlyInAnyOrderElementsOf(Manifest.documents(made));
    }

    /** Overrides the replica count, the storage class and the flags. */
    @Test
    void chartAppliesValues() {
        List<Map<String, Object>> documents = Manifest.documents(render(
                "--set=replicas=5", "--set=storage.className=fast", "--set=flags={--auto-compaction-retention=8h}"));
        Manifest set = new Manifest(documents.stream()
                .filter(document -> "StatefulSet".equals(document.get("kind")))
                .findFirst()
                .orElseThrow());
        assertThat(set.section("spec")).containsEntry("replicas", 5);
        assertThat(set.section("spec").toString()).contains("storageClassName=fast");
        assertThat(set.command())
                .contains("--auto-compaction-retention=8h")
                .anyMatch(word -> word.endsWith(",quoin-4=https://quoin-4.quoin:2380"));
    }

    private static String render(String... values) {
        String helm = Programs.onPath("helm").map(Path::toString).orElse("");
        assumeTrue(!helm.isEmpty(), "no helm on PATH: the manifests are not compared with the chart");
        return new Command(Stream.concat(Stream.of(helm, "template", "quoin", CHART.toString()), Stream.of(values))
                        .toList())
                .run("", Duration.ofMinutes(1))
                .expectSuccess()
                .text();
    }
}
