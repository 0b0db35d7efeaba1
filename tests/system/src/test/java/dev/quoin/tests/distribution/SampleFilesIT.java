package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the settings in the sample configuration files of etcd 3.3 to 3.7 are accepted. */
class SampleFilesIT {
    private static final String ALL = """
            name: 'default'
            data-dir:
            wal-dir:
            snapshot-count: 10000
            heartbeat-interval: 100
            election-timeout: 1000
            quota-backend-bytes: 0
            listen-peer-urls: http://localhost:2380
            listen-client-urls: http://localhost:2379
            max-snapshots: 5
            max-wals: 5
            cors:
            initial-advertise-peer-urls: http://localhost:2380
            advertise-client-urls: http://localhost:2379
            discovery:
            discovery-fallback: 'proxy'
            discovery-proxy:
            discovery-srv:
            initial-cluster:
            initial-cluster-token: 'etcd-cluster'
            initial-cluster-state: 'new'
            strict-reconfig-check: false
            enable-pprof: true
            proxy: 'off'
            proxy-failure-wait: 5000
            proxy-refresh-interval: 30000
            proxy-dial-timeout: 1000
            proxy-write-timeout: 5000
            proxy-read-timeout: 0
            force-new-cluster: false
            """;

    private static final String SECTIONS = """
            client-transport-security:
              cert-file:
              key-file:
              client-cert-auth: false
              trusted-ca-file:
              auto-tls: false
            peer-transport-security:
              cert-file:
              key-file:
              client-cert-auth: false
              trusted-ca-file:
              auto-tls: false
            """;

    private static final String SINCE_3_4 = """
              allowed-cn:
              allowed-hostname:
            self-signed-cert-validity: 1
            logger: zap
            log-outputs: [stderr]
            auto-compaction-mode: periodic
            auto-compaction-retention: "1"
            """;

    private static final String SINCE_3_6 = """
            log-level: debug
            cipher-suites: [
              TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
              TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
            ]
            tls-min-version: 'TLS1.2'
            tls-max-version: 'TLS1.3'
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"3.3", "3.4", "3.5", "3.6", "3.7"})
    void acceptsEachSampleFile(String version) throws Exception {
        Outcome outcome = Outcome.of(Tree.built()
                .command("config", "--config-file=" + sample(version))
                .directory(directory.toFile()));
        assertThat(outcome.messages()).isEmpty();
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.output())
                .containsPattern("strict-reconfig-check +false +file ")
                .containsPattern("enable-pprof +true +file ");
    }

    /** Uses ephemeral ports to avoid conflicts with other processes on this machine. */
    @Test
    void startsAndWarnsAboutObsoleteKeys() throws Exception {
        Path file = sample("3.4");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("listen-peer-urls: http://localhost:2380", "listen-peer-urls: http://localhost:0")
                        .replace(
                                "listen-client-urls: http://localhost:2379", "listen-client-urls: http://localhost:0"));
        ProcessBuilder command = Tree.built().command("--config-file=" + file).directory(directory.toFile());
        try (RunningNode node = RunningNode.start(command)) {
            assertThat(node.put("a", "1")).isEqualTo(2);
            assertThat(node.log())
                    .anyMatch(line -> line.contains("a setting is accepted, but has no effect")
                            && line.contains("\"flag\":\"proxy\"")
                            && line.contains("the etcd v2 proxy is not supported"));
        }
    }

    private Path sample(String version) throws IOException {
        String text = switch (version) {
            case "3.3" ->
                ALL + "enable-v2: true\ndebug: false\nlog-package-levels:\nlog-output: default\n"
                        + SECTIONS.replace("  cert-file:", "  ca-file:\n  cert-file:")
                        + "  peer-client-cert-auth: false\n";
            case "3.4" -> ALL + "enable-v2: true\ndebug: false\n" + SECTIONS + SINCE_3_4;
            case "3.5" -> ALL + "enable-v2: true\nlog-level: debug\n" + SECTIONS + SINCE_3_4;
            default -> ALL + SECTIONS + SINCE_3_4 + SINCE_3_6;
        };
        return Files.writeString(directory.resolve("etcd-" + version + ".yml"), text);
    }
}
