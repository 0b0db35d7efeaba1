package dev.quoin.tests.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.auth.Authority;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests quoinctl features beyond single requests: mirroring, discovery, failover and client certificates. */
class QuoinctlIT {
    private static final Tree TREE = Tree.built();

    @TempDir
    private static Path shared;

    private static RunningNode node;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws IOException {
        node = RunningNode.start(TREE.command("--data-dir=" + shared.resolve("data")));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        node.close();
    }

    private static ProcessBuilder quoinctl(String... words) {
        ProcessBuilder command = TREE.command(words);
        command.command().set(0, TREE.home().resolve("bin/quoinctl").toString());
        return command;
    }

    private static String run(String... words) throws Exception {
        Outcome outcome = Outcome.of(quoinctl(words));
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
        return outcome.output();
    }

    /** Existing keys, new keys and deletions are mirrored under another prefix. */
    @Test
    void mirrorCopiesKeysAndFollowsChanges() throws Exception {
        node.put("from/old", "1");
        node.put("from/gone", "1");
        try (RunningNode other = RunningNode.start(TREE.command("--data-dir=" + directory.resolve("other")))) {
            Process mirror = quoinctl(
                            "--endpoints=" + node.address(),
                            "make-mirror",
                            "--prefix=from/",
                            "--dest-prefix=to/",
                            other.address())
                    .redirectErrorStream(true)
                    .start();
            try {
                await(other, "to/gone", 1);
                run("--endpoints=" + node.address(), "del", "from/gone");
                node.put("from/new", "2");
                await(other, "to/new", 1);
                await(other, "to/gone", 0);
                assertThat(other.range("a", "z").getKvsList())
                        .extracting(pair -> pair.getKey().toStringUtf8() + "="
                                + pair.getValue().toStringUtf8())
                        .containsExactly("to/new=2", "to/old=1");
                assertThat(mirror.isAlive()).isTrue();
            } finally {
                mirror.destroyForcibly().waitFor();
            }
        }
    }

    private static void await(RunningNode where, String key, int count) {
        for (int i = 0; where.range(key, key + "\0").getCount() != count; i++) {
            assertThat(i).as("tries until %s is there %d times", key, count).isLessThan(3000);
            LockSupport.parkNanos(10_000_000);
        }
    }

    @Test
    void skipsUnreachableEndpoint() throws Exception {
        node.put("key", "value");
        int nobody;
        try (ServerSocket free = new ServerSocket(0)) {
            nobody = free.getLocalPort();
        }
        String endpoints = "--endpoints=127.0.0.1:" + nobody + "," + node.address();
        assertThat(run(endpoints, "get", "key", "--print-value-only")).isEqualTo("value\n");
        assertThat(run(endpoints, "put", "key", "value")).isEqualTo("OK\n");
        Outcome health = Outcome.of(quoinctl(endpoints, "endpoint", "health"));
        assertThat(health.exitCode()).isEqualTo(1);
        assertThat(health.output()).contains(node.address() + " is healthy");
        assertThat(health.errors()).contains("127.0.0.1:" + nobody + " is unhealthy");
    }

    @Test
    void discoversEndpointsThroughSrv() throws Exception {
        node.put("key", "value");
        try (NameServer names = new NameServer()) {
            int port = Integer.parseInt(node.address().replaceFirst(".*:", ""));
            names.add("_etcd-client._tcp.example.test", port);
            ProcessBuilder get = quoinctl("--discovery-srv=example.test", "get", "key", "--print-value-only");
            get.environment().put("QUOIN_JAVA_OPTS", "-Djava.naming.provider.url=" + names.url());
            assertThat(Outcome.of(get).output()).isEqualTo("value\n");
            get.command().add("--insecure-discovery=false");
            Outcome secure = Outcome.of(get);
            assertThat(secure.exitCode()).isNotZero();
            assertThat(secure.errors()).contains("ignoring discovered insecure endpoint \"http://localhost:" + port);
        }
    }

    @Test
    void authenticatesWithClientCertificate() throws Exception {
        Authority authority = Authority.named("ca");
        authority.certificate("server").hosts("127.0.0.1").issue().write(directory, "server");
        authority.certificate("client").issue().write(directory, "client");
        Authority.named("another").certificate("client").issue().write(directory, "stranger");
        java.nio.file.Files.writeString(directory.resolve("ca.crt"), authority.pem());
        ProcessBuilder command = TREE.command(
                "--data-dir=" + directory.resolve("data"),
                "--cert-file=" + directory.resolve("server.crt"),
                "--key-file=" + directory.resolve("server.key"),
                "--trusted-ca-file=" + directory.resolve("ca.crt"),
                "--client-cert-auth",
                "--listen-peer-urls=http://127.0.0.1:0",
                "--listen-client-urls=https://127.0.0.1:0",
                "--advertise-client-urls=https://127.0.0.1:2379");
        Process secure = command.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        try (BufferedReader log = secure.errorReader(UTF_8)) {
            String line = log.readLine();
            while (!line.contains("serving client traffic securely")) {
                line = log.readLine();
            }
            String endpoint = "--endpoints=https://" + line.replaceFirst(".*\"address\":\"([^\"]+)\".*", "$1");
            String trusted = "--cacert=" + directory.resolve("ca.crt");
            assertThat(run(endpoint, trusted, shown("client", "cert"), shown("client", "key"), "put", "a", "b"))
                    .isEqualTo("OK\n");
            for (List<String> wrong : List.of(
                    List.of(trusted),
                    List.of(trusted, shown("stranger", "cert"), shown("stranger", "key")),
                    List.of(shown("client", "cert"), shown("client", "key")))) {
                List<String> words = new ArrayList<>(List.of(endpoint, "--command-timeout=1s", "get", "a"));
                words.addAll(wrong);
                Outcome refused = Outcome.of(quoinctl(words.toArray(String[]::new)));
                assertThat(refused.exitCode()).as(refused.toString()).isEqualTo(1);
                assertThat(refused.errors()).containsPattern("^(Warning: TLS handshake .*\n)?Error: ");
            }
        } finally {
            secure.destroyForcibly().waitFor();
        }
    }

    private String shown(String name, String what) {
        return "--" + what + "=" + directory.resolve(name + (what.equals("cert") ? ".crt" : ".key"));
    }

    /**
     * Runs the completion script only for bash, which is always installed. For the other shells, checks only that the
     * script contains command and flag names.
     */
    @Test
    void bashCompletesCommandsAndFlags() throws Exception {
        Path script = java.nio.file.Files.writeString(directory.resolve("completion"), run("completion", "bash"));
        assertThat(completed(script, "mem")).isEqualTo("member");
        assertThat(completed(script, "member", "pro")).isEqualTo("promote");
        assertThat(completed(script, "--endpoints=x", "get", "--key")).isEqualTo("--keys-only --key");
        for (String shell : List.of("zsh", "fish", "powershell")) {
            assertThat(run("completion", shell)).contains("make-mirror", "keys-only");
        }
    }

    private static String completed(Path script, String... words) throws Exception {
        String line = "source \"$0\"; COMP_WORDS=(quoinctl \"$@\"); COMP_CWORD=$#; _quoinctl; echo \"${COMPREPLY[*]}\"";
        List<String> command = new ArrayList<>(List.of("bash", "-c", line, script.toString()));
        command.addAll(List.of(words));
        return Outcome.of(new ProcessBuilder(command)).output().strip();
    }
}
