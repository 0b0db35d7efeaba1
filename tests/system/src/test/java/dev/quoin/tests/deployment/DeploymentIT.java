package dev.quoin.tests.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts three members with the arguments from the files in {@code deploy/}, using the container image's file layout.
 * Only addresses, ports and directories are adapted to this machine.
 */
@Tag("aot-cache")
class DeploymentIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int METRICS = 2381;

    @TempDir
    private Path directory;

    @Test
    void kubeadmStaticPodsFormCluster() throws Exception {
        StaticPod pod = new StaticPod(directory);
        try (RunningMembers members = members()) {
            for (int node = 1; node <= 3; node++) {
                members.start(pod.command(node), Map.of());
            }
            for (int node = 1; node <= 3; node++) {
                pod.awaitReady(node, members);
            }
            // Scripts find the process with pgrep -f '^etcd'.
            assertThat(members.commandLine(0)).startsWith("etcd");
            assertListed(members, "https://127.0.0.1:" + pod.client(1), pod.credentials(), "cp1", "cp2", "cp3");
        }
    }

    @Test
    void systemdUnitsFormCluster() throws Exception {
        List<String> unit = Files.readAllLines(Image.DEPLOY.resolve("systemd/quoin.service"));
        String program = unit.stream()
                .filter(line -> line.startsWith("ExecStart=/opt/quoin/bin/"))
                .map(line -> line.substring("ExecStart=/opt/quoin/bin/".length()))
                .findFirst()
                .orElseThrow();
        Addresses addresses = new Addresses(Map.of());
        try (RunningMembers members = members()) {
            for (int i = 1; i <= 3; i++) {
                members.start(List.of(program.split(" ")), variables(addresses, "m" + i, "10.0.0." + i));
            }
            for (int i = 1; i <= 3; i++) {
                members.awaitOk(addresses.port("m" + i, "127.0.0.1", METRICS), "/readyz");
            }
            String endpoint = "http://127.0.0.1:" + addresses.port("m1", "10.0.0.1", 2379);
            assertListed(members, endpoint, List.of(), "m1", "m2", "m3");
        }
    }

    @Test
    void aotCacheIsValidInTheImage() {
        try (RunningMembers members = members()) {
            // In this mode, the JVM exits instead of ignoring a cache that does not match.
            members.command(List.of("quoinctl", "version"))
                    .with("QUOIN_JAVA_OPTS", "-XX:AOTMode=on")
                    .run("", TIMEOUT)
                    .expectSuccess();
        }
    }

    private RunningMembers members() {
        return new RunningMembers(Image.in(directory.resolve("image")).programs());
    }

    private Map<String, String> variables(Addresses addresses, String name, String host) throws IOException {
        Map<String, String> variables = new LinkedHashMap<>();
        for (String line : Files.readAllLines(Image.DEPLOY.resolve("systemd/member.env"))) {
            if (!line.startsWith("#")) {
                String[] parts = line.split("=", 2);
                String value = parts[0].equals("QUOIN_INITIAL_CLUSTER")
                        ? parts[1]
                        : parts[1].replace("10.0.0.1", host)
                                .replace(
                                        "/var/lib/quoin",
                                        directory.resolve(name).toString());
                variables.put(parts[0], addresses.onLoopback(name, value));
            }
        }
        variables.put("QUOIN_NAME", name);
        return variables;
    }

    private static void assertListed(
            RunningMembers members, String endpoint, List<String> credentials, String... names) {
        List<String> words = new ArrayList<>(List.of("etcdctl", "--endpoints=" + endpoint));
        words.addAll(credentials);
        // Test machines can be slow.
        words.addAll(List.of("--dial-timeout=30s", "--command-timeout=30s", "member", "list", "-w", "table"));
        CommandResult listed = members.command(words).run("", TIMEOUT).expectSuccess();
        // Parse the table as scripts do: the status is the third field and the name is the fourth.
        List<String> rows = listed.text()
                .lines()
                .filter(line -> line.contains("started"))
                .map(line -> line.split("[|│]")[3].strip())
                .toList();
        assertThat(rows).as(listed.text()).containsExactlyInAnyOrder(names);
    }
}
