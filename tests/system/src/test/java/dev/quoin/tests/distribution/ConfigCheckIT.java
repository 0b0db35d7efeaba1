package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code quoin config --check} reports the same errors as a real start and changes no files. */
class ConfigCheckIT {
    @TempDir
    private Path directory;

    @BeforeEach
    void prepare() throws IOException {
        Files.writeString(directory.resolve("policy.yaml"), "rules:\n- record: maybe\n");
        Files.createFile(
                Files.createDirectories(directory.resolve("photos/member")).resolve("cat.jpg"));
        Files.createFile(Files.createDirectories(directory.resolve("of-etcd/member/snap"))
                .resolve("db"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--peer-cert-file=none.crt --peer-key-file=none.key",
                "--listen-client-urls=https://127.0.0.1:0 --advertise-client-urls=https://127.0.0.1:2379",
                "--audit-log=- --audit-policy=policy.yaml",
                "--encryption-key-file=none.keys",
                "--auth-token=jwt,sign-method=RS256,pub-key=none.pem,priv-key=none.pem",
                "--data-dir=photos",
                "--data-dir=of-etcd",
                "--data-dir=.",
                "--name=m1 --initial-cluster=m2=http://localhost:2380",
                "--log-outputs=default,stderr",
                "--max-txn-ops=0"
            })
    void checkReportsSameErrorAsStartup(String mistake) throws Exception {
        List<Path> before = files();
        List<String> arguments = new ArrayList<>(List.of("--data-dir=data", "--listen-peer-urls=http://127.0.0.1:0"));
        arguments.addAll(List.of(mistake.split(" ")));
        Outcome check = run(Stream.concat(Stream.of("config", "--check"), arguments.stream()));
        assertThat(check.output()).isEmpty();
        assertThat(check.messages()).hasSize(1);
        assertThat(files()).isEqualTo(before);
        Outcome start = run(arguments.stream());
        assertThat(check.messages()).isEqualTo(start.messages());
        assertThat(check.exitCode()).isEqualTo(start.exitCode()).isNotZero();
    }

    @Test
    void acceptsValidConfiguration() throws Exception {
        List<Path> before = files();
        Outcome check = run(Stream.of("config", "--check", "--auto-tls", "--data-dir=data", "--log-outputs=new.log"));
        assertThat(check.messages()).isEmpty();
        assertThat(check.output()).isEqualTo("configuration is valid\n");
        assertThat(files()).isEqualTo(before);
    }

    /** Uncommenting any key in the bundled configuration file must not change the configuration. */
    @Test
    void bundledFileShowsDefaults() throws Exception {
        String text = Files.readString(Tree.built().home().resolve("conf/quoin.yaml"));
        Matcher commented = Pattern.compile("(?m)^#([a-z0-9-]+:.*)$").matcher(text);
        Path file = Files.writeString(directory.resolve("all.yaml"), commented.replaceAll("$1"));
        assertThat(commented.reset().results()).hasSizeGreaterThan(25);
        assertThat(values("--config-file=" + file)).isEqualTo(values());
    }

    /** Returns the configured names and values without their sources. */
    private List<String> values(String... arguments) throws IOException, InterruptedException {
        Outcome outcome = run(Stream.concat(Stream.of("config"), Stream.of(arguments)));
        assertThat(outcome.messages()).isEmpty();
        return outcome.output()
                .lines()
                .map(line -> line.replaceAll(" +(default|file .*)$", ""))
                .toList();
    }

    /** Covers errors from single-flag validation, cross-flag validation and startup. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_MAX_TXN_OPS=many",
                "ETCD_LISTEN_PEER_URLS=localhost",
                "ETCD_HEARTBEAT_INTERVAL=0",
                "QUOIN_AUDIT_POLICY=policy.yaml"
            })
    void errorNamesInvalidVariable(String variable) throws Exception {
        String name = variable.substring(0, variable.indexOf('='));
        ProcessBuilder command = Tree.built().command("--data-dir=data").directory(directory.toFile());
        command.environment().put(name, variable.substring(name.length() + 1));
        Outcome outcome = Outcome.of(command);
        assertThat(outcome.messages()).singleElement().asString().startsWith("quoin: " + name + ": ");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plugins --help", "config --help", "config --name=a -h"})
    void subcommandsPrintHelp(String command) throws Exception {
        Outcome outcome = run(Stream.of(command.split(" ")));
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.messages()).isEmpty();
        assertThat(outcome.output()).startsWith("Usage:\n  quoin " + command.substring(0, command.indexOf(' ')));
    }

    private Outcome run(Stream<String> arguments) throws IOException, InterruptedException {
        return Outcome.of(Tree.built().command(arguments.toArray(String[]::new)).directory(directory.toFile()));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted().toList();
        }
    }
}
