package dev.quoin.tests.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code etcd} and {@code etcdctl} in the same way as the start scripts of third-party images. Those scripts pass
 * all settings in environment variables, expect the auto-TLS files at etcd's paths, and parse output with {@code grep}
 * and {@code awk}.
 */
class InstallerScriptsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    private final Path programs = ServerProgram.underTest()
            .executable()
            .getParent()
            .resolveSibling("compat/bin")
            .normalize();
    private final Ports first = Ports.free();
    private final Ports second = Ports.free();

    /** Bootstraps a cluster, enables authentication and adds a member, as Bitnami's scripts do. */
    @Test
    void memberJoinsWithVariablesFromMemberAdd() {
        try (RunningMembers members = new RunningMembers(programs)) {
            members.start(
                    List.of("etcd"),
                    variables(
                            "m1",
                            first,
                            Map.of(
                                    "ETCD_INITIAL_CLUSTER",
                                    "m1=https://127.0.0.1:" + first.peer(),
                                    "ETCD_INITIAL_CLUSTER_STATE",
                                    "new")));
            sh("until etcdctl endpoint health; do sleep 0.2; done");
            assertThat(sh("etcdctl member list | grep -w 'https://127.0.0.1:" + first.peer()
                            + "' | awk -F ', ' '{print $3}'"))
                    .isEqualTo("m1\n");
            assertThat(sh("etcdctl member list -w json"))
                    .contains("\"members\":[{")
                    .contains("\"name\":\"m1\"");
            sh("echo secret | etcdctl user add root --interactive=false && etcdctl user grant-role root root"
                    + " && etcdctl auth enable");
            String said = sh("etcdctl --user root:secret member add m2 --peer-urls=https://127.0.0.1:" + second.peer()
                    + " | grep '^ETCD_'");
            Map<String, String> told = new LinkedHashMap<>();
            said.lines().map(line -> line.split("=", 2)).forEach(pair -> told.put(pair[0], pair[1].replace("\"", "")));
            assertThat(told).containsEntry("ETCD_NAME", "m2").containsEntry("ETCD_INITIAL_CLUSTER_STATE", "existing");
            members.start(List.of("etcd"), variables("m2", second, told));
            sh("until etcdctl --user root:secret endpoint health --cluster; do sleep 0.2; done");
            assertThat(sh("etcdctl --user root:secret member list | grep -c ', started, '"))
                    .isEqualTo("2\n");
        }
    }

    /** Returns a member's environment, including the variables that OpenShift's pods set. */
    private Map<String, String> variables(String name, Ports ports, Map<String, String> more) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("ETCD_NAME", name);
        all.put("ETCD_DATA_DIR", data(name).toString());
        all.put("ETCD_AUTO_TLS", "true");
        all.put("ETCD_PEER_AUTO_TLS", "true");
        all.put("ETCD_LISTEN_CLIENT_URLS", "https://127.0.0.1:" + ports.client());
        all.put("ETCD_ADVERTISE_CLIENT_URLS", "https://127.0.0.1:" + ports.client());
        all.put("ETCD_LISTEN_PEER_URLS", "https://127.0.0.1:" + ports.peer());
        all.put("ETCD_INITIAL_ADVERTISE_PEER_URLS", "https://127.0.0.1:" + ports.peer());
        all.put("ETCD_CIPHER_SUITES", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
        all.put("ETCD_TLS_MIN_VERSION", "TLS1.2");
        all.put("ETCD_SOCKET_REUSE_ADDRESS", "true");
        all.put("ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL", "5s");
        all.put("ETCD_EXPERIMENTAL_MAX_LEARNERS", "3");
        all.put("ETCD_QUOTA_BACKEND_BYTES", "8589934592");
        all.put("ETCD_ELECTION_TIMEOUT", "1000");
        all.put("ETCD_HEARTBEAT_INTERVAL", "100");
        all.putAll(more);
        return all;
    }

    private Path data(String name) {
        return directory.resolve(name);
    }

    /** Runs a shell command. The command's environment variables make etcdctl use the auto-TLS certificates. */
    private String sh(String line) {
        Path made = data("m1").resolve("fixtures/client");
        return new Command(List.of("sh", "-c", "PATH=" + programs + ":$PATH; " + line))
                .with("ETCDCTL_ENDPOINTS", "https://127.0.0.1:" + first.client())
                .with("ETCDCTL_CERT", made.resolve("cert.pem").toString())
                .with("ETCDCTL_KEY", made.resolve("key.pem").toString())
                .with("ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "true")
                // On a busy machine, a P-521 handshake and a bcrypt login exceed the default of 2 s.
                .with("ETCDCTL_DIAL_TIMEOUT", "30s")
                .with("ETCDCTL_COMMAND_TIMEOUT", "30s")
                .run("", TIMEOUT)
                .expectSuccess()
                .text();
    }
}
