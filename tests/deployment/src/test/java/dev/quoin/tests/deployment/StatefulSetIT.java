package dev.quoin.tests.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bootstraps the StatefulSet, recovers a member that lost its volume by following the steps in the manifest, and scales
 * up.
 */
class StatefulSetIT {
    private static final String LOST = "quoin-1";

    @TempDir
    private Path directory;

    @Test
    void aMemberWithoutItsVolumeJoinsAgain() throws Exception {
        Image image = Image.in(directory.resolve("image"));
        List<String> steps = Steps.in(Image.DEPLOY.resolve("kubernetes/statefulset.yaml"));
        assertThat(steps).hasSize(4);
        try (Pods pods = new Pods(image, directory)) {
            for (int i = 0; i < 3; i++) {
                pods.start("quoin-" + i);
            }
            for (int i = 0; i < 3; i++) {
                pods.awaitReady("quoin-" + i);
            }
            pods.run("quoin-0", "quoinctl put greeting hello");
            Map<String, String> before = members(pods);
            assertThat(before).containsOnlyKeys("quoin-0", "quoin-1", "quoin-2");

            for (String step : steps) {
                if (step.startsWith("quoinctl")) {
                    pods.run("quoin-0", step);
                }
            }
            pods.run("quoin-0", "quoinctl user add root --no-password && quoinctl user grant-role root root");
            pods.run("quoin-0", "quoinctl auth enable");
            assertThat(steps)
                    .contains("kubectl delete pvc data-" + LOST + " --wait=false", "kubectl delete pod " + LOST);
            pods.loseVolume(LOST);
            pods.awaitReady(LOST);
            assertThat(pods.errors(LOST)).anyMatch(line -> line.contains(LOST + " has lost its data"));
            assertThat(members(pods)).containsOnlyKeys(before.keySet()).doesNotContainEntry(LOST, before.get(LOST));
            assertThat(pods.run(LOST, "quoinctl get greeting --print-value-only"))
                    .isEqualTo("hello\n");

            pods.start("quoin-3");
            pods.awaitReady("quoin-3");
            assertThat(members(pods)).containsKey("quoin-3").hasSize(4);
        }
    }

    /** Returns the member IDs by name, and asserts that all members have started. */
    private static Map<String, String> members(Pods pods) {
        Map<String, String> members = new TreeMap<>();
        pods.run("quoin-0", "quoinctl member list")
                .lines()
                .map(line -> line.split(", "))
                .forEach(row -> {
                    assertThat(row[1]).isEqualTo("started");
                    members.put(row[2], row[0]);
                });
        return members;
    }
}
