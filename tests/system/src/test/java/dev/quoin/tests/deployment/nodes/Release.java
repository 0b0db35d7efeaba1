package dev.quoin.tests.deployment.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.deployment.manual.Page;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Poll;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The Helm release {@code quoin} on cp1. */
final class Release {

    /** The requests are small enough for five members on two cores. */
    private static final String LAB_VALUES = """
            resources: { requests: { cpu: 50m } }
            backup: { s3: { endpoint: "http://10.0.0.1:9000", pathStyle: true } }
            """;

    private final Lab lab;
    private final Page manual;

    Release(Lab lab, Page manual) {
        this.lab = lab;
        this.manual = manual;
    }

    static List<String> pods(int count) {
        return IntStream.range(0, count).mapToObj(i -> "quoin-" + i).toList();
    }

    Writes writes() {
        return new Writes(lab.state("chart.keys"), pod -> Member.inPod(lab, pod));
    }

    /** Returns the block of the Helm guide that contains a text. */
    String block(String text) {
        return manual.block(text);
    }

    /** Installs the chart with continuous backup, enables authentication, and adds the user of {@link Member}. */
    void install() {
        lab.run("cp1", "./addons volumes '' 7 && ./addons certificate-type && ./addons s3");
        lab.write("backup.yaml", manual.yaml("Continuous backup with the chart", "credentialsSecret"));
        lab.write("lab.yaml", LAB_VALUES);
        lab.run("cp1", ". ./s3.env\n" + block("create secret"));
        CompletableFuture<String> certificate = lab.runAsync("cp1", "./addons issue quoin");
        lab.run("cp1", block("helm install").replace("--set image", "-f backup.yaml -f lab.yaml --set image"));
        certificate.join();
        lab.run("cp1", block("auth enable"));
        lab.run("cp1", """
                ./addons sign anonymous /O=applications && ./addons sign application /CN=ann &&
                kubectl exec quoin-0 -- sh -ec '
                  quoinctl role add app
                  quoinctl role grant-permission app readwrite /app/ --prefix
                  quoinctl user add ann:secret
                  quoinctl user grant-role ann app'""");
    }

    /** Returns the member IDs by name, and asserts that all members are voters that have started. */
    Map<String, String> members() {
        Map<String, String> members = new TreeMap<>();
        for (String line : lab.run("cp1", "kubectl exec quoin-0 -- quoinctl member list")
                .lines()
                .toList()) {
            assertThat(line).contains(", started, ").endsWith("false");
            String[] cells = line.split(", ");
            assertThat(members.put(cells[2], cells[0])).isNull();
        }
        return members;
    }

    /** Returns a text that changes if one of the pods is deleted or its container restarts. */
    String incarnations(String pods) {
        String fields = ".metadata.uid, .metadata.deletionTimestamp, .status.containerStatuses[0].containerID";
        return lab.run(
                "cp1", "set -o pipefail; kubectl get pods " + pods + " -o json | jq '.items[] | " + fields + "'");
    }

    /** Asserts that a command fails with a message. */
    void assertRefused(String commands, String message) {
        CommandResult result = lab.attempt("cp1", commands);
        assertThat(result.exitCode()).as("exit code of %s", commands).isNotZero();
        assertThat(result.errors()).contains(message);
    }

    /** Asserts that the continuous backup reaches the current revision, and is intact. */
    void assertBackedUp() {
        long revision = Member.inPod(lab, "quoin-0").revision();
        String latest = """
                kubectl exec quoin-0 -- sh -ec 'cd /tmp; rm -f latest.db
                  quoinutl backup save latest.db >&2; quoinutl snapshot status latest.db -w json' | jq .revision""";
        Poll.untilSuccess(
                "a backup of revision " + revision,
                Lab.TIMEOUT,
                () -> assertThat(Long.parseLong(lab.run("cp1", latest))).isGreaterThanOrEqualTo(revision));
        lab.run("cp1", "kubectl exec quoin-0 -- quoinutl backup verify");
    }
}
