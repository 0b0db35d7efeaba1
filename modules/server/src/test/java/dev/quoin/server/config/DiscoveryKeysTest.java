package dev.quoin.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the discovery settings. */
class DiscoveryKeysTest {
    private static final ClusterSource.Registry ALL_GIVEN = new ClusterSource.Registry(
            "token",
            List.of("a:1", "b:2"),
            new ClusterSource.Timeouts(
                    Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(3), Duration.ofSeconds(4)),
            new ClusterSource.Tls("crt", "key", "ca", false, true),
            "user",
            "secret");

    @Test
    void parsesAllDiscoveryFlags() {
        NodeOptions options = read(
                "--name=m1",
                "--discovery-token=token",
                "--discovery-endpoints=a:1,b:2",
                "--discovery-dial-timeout=1s",
                "--discovery-request-timeout=2s",
                "--discovery-keepalive-time=3s",
                "--discovery-keepalive-timeout=4s",
                "--discovery-insecure-transport=false",
                "--discovery-insecure-skip-tls-verify",
                "--discovery-cert=crt",
                "--discovery-key=key",
                "--discovery-cacert=ca",
                "--discovery-user=user",
                "--discovery-password=secret",
                "--discovery-fallback=exit");
        assertThat(options.joining().source()).isEqualTo(ALL_GIVEN);
        assertThat(options.joining().source()).asString().doesNotContain("secret");
        assertThat(options.joining().cluster()).isEqualTo(InitialCluster.parse("m1=http://localhost:2380", "token"));
    }

    @Test
    void parsesDiscoverySectionOfFile(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("etcd.yml"), """
                discovery-fallback: 'proxy'
                discovery-config:
                  token: token
                  client:
                    endpoints: [a:1, b:2]
                    dial-timeout: 1000000000
                    request-timeout: 2000000000
                    keepalive-time: 3000000000
                    keepalive-timeout: 4000000000
                    secure: {cert: crt, key: key, cacert: ca, insecure-transport: false, insecure-skip-tls-verify: true}
                    auth: {username: user, password: secret}
                """);
        assertThat(read("--config-file=" + file).joining().source()).isEqualTo(ALL_GIVEN);
        Files.writeString(file, "discovery-config: {client: {port: 1}}");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read("--config-file=" + file))
                .withMessageEndingWith(" has an unknown key: discovery-config.client.port");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--discovery-token=t                                       | both --discovery-token and"
                        + " --discovery-endpoints must be set",
                "--discovery-endpoints=a:1                                 | both --discovery-token and"
                        + " --discovery-endpoints must be set",
                "--discovery-token=t --discovery-endpoints=a:1 --discovery-srv=x | multiple discovery or bootstrap flags are"
                        + " set. Choose one of \"initial-cluster\", \"discovery-endpoints\" or \"discovery-srv\"",
                "--discovery-token=t --discovery-endpoints=a:1 --initial-cluster-state=existing | discovery URL should not"
                        + " be set when joining existing initial cluster",
                "--discovery=x | flag --discovery is for v2 discovery, which etcd 3.7 removed: use --discovery-token"
                        + " and --discovery-endpoints",
            })
    void rejectsConflictingSettings(String arguments, String message) {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(arguments.split(" ")).joining().requireUsable())
                .withMessage(message);
    }

    @Test
    void automaticRepairNeedsValidBootstrapFlagsAtEveryStart() {
        read("--initial-cluster=a=");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read("--initial-cluster=a=", "--auto-repair"))
                .withMessageContaining("--initial-cluster");
    }

    private static NodeOptions read(String... words) {
        return NodeOptions.of(Settings.read(List.of(words), Map.of(), NodeKeys.spec(), List.of())
                .node());
    }
}
