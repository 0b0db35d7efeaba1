package dev.quoin.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {
    private static final Provider ROCK = provider(
            "rock",
            ConfigSpec.builder()
                    .key("cache", ConfigType.BYTES, "1MiB", "A size.")
                    .key("heartbeat-interval", ConfigType.INTEGER, "7", "Named as one of the node's.")
                    .build());
    private static final Provider SAND = provider(
            "sand",
            ConfigSpec.builder()
                    .key("grain", ConfigType.TEXT, "fine", "A text.")
                    .build());

    @TempDir
    private Path dir;

    @Test
    void mapsExperimentalFlagsToCurrentNames() {
        Settings settings = Settings.read(
                List.of(
                        "--experimental-initial-corrupt-check=true",
                        "--experimental-watch-progress-notify-interval=5s",
                        "--feature-gates=CompactHashCheck=false"),
                Map.of("ETCD_EXPERIMENTAL_MAX_LEARNERS", "3"),
                NodeKeys.spec(),
                List.of());
        assertThat(settings.node().text("feature-gates")).isEqualTo("CompactHashCheck=false,InitialCorruptCheck=true");
        assertThat(settings.node().duration("watch-progress-notify-interval")).hasSeconds(5);
        assertThat(settings.node().number("max-learners")).isEqualTo(3);
        assertThat(Settings.read(
                                List.of(),
                                Map.of("ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK", "true"),
                                NodeKeys.spec(),
                                List.of())
                        .node()
                        .text("feature-gates"))
                .isEqualTo("InitialCorruptCheck=true");
    }

    @Test
    void readsFlagsAndVariables() {
        assertThat(read(List.of("--name=a"), Map.of()).node().text("name")).isEqualTo("a");
        assertThat(read(List.of(), Map.of("ETCD_NAME", "b")).node().text("name"))
                .isEqualTo("b");
        assertThat(read(List.of(), Map.of()).node().text("name")).isEqualTo("default");
    }

    @Test
    void ownVariablesWinOverEtcds() {
        assertThat(read(List.of(), Map.of("ETCD_NAME", "b", "QUOIN_NAME", "c"))
                        .node()
                        .text("name"))
                .isEqualTo("c");
        assertThat(read(List.of(), Map.of("ETCD_NAME", "b", "QUOIN_NAME", ""))
                        .node()
                        .text("name"))
                .isEqualTo("b");
    }

    @Test
    void rejectsFlagThatConflictsWithVariable() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(List.of("--name=a"), Map.of("ETCD_NAME", "b")))
                .withMessageStartingWith("conflicting environment variable \"ETCD_NAME\" is shadowed");
    }

    @Test
    void reportsUnknownVariablesWithoutValues() {
        Settings settings = read(
                List.of(),
                Map.of("ETCD_ROOT_PASSWORD", "hush", "QUOIN_JAVA_OPTS", "-Xmx1g", "PATH", "/bin", "ETCD_DATA_DIR", ""));
        assertThat(settings.unknownVariables()).containsExactly("ETCD_ROOT_PASSWORD");
    }

    @Test
    void variablesOfFlagsThatAreNotSupportedAreRefused() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(List.of(), Map.of("ETCD_CERT_FILE", "x.pem")))
                .withMessage("flag --cert-file (given as ETCD_CERT_FILE) needs the plugin tls, which is not installed");
        assertThat(read(List.of(), Map.of("ETCD_CERT_FILE", "", "ETCD_PRE_VOTE", "true"))
                        .unknownVariables())
                .isEmpty();
    }

    @Test
    void aBadVariableIsNamed() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(List.of(), Map.of("QUOIN_ROCK_CACHE", "big")))
                .withMessage("QUOIN_ROCK_CACHE: invalid value \"big\" for --rock-cache: not a number of bytes,"
                        + " such as 1536MiB or 2Gi");
    }

    @Test
    void fileOverridesFlagsAndVariables() throws IOException {
        Path file = write("name: filed\nrock-cache: 2MiB\n");
        Settings settings = read(
                List.of("--name=a", "--config-file", file.toString()), Map.of("ETCD_DATA_DIR", "d", "ETCD_NAME", "b"));
        assertThat(settings.node().text("name")).isEqualTo("filed");
        assertThat(settings.node().optionalText("data-dir")).isEmpty();
        assertThat(settings.of(ROCK).number("cache")).isEqualTo(2 << 20);
        assertThat(settings.file()).isEqualTo(file);
    }

    @Test
    void theFileMayBeNamedByAVariable() throws IOException {
        Path file = write("name: filed");
        assertThat(read(List.of(), Map.of("ETCD_CONFIG_FILE", file.toString()))
                        .node()
                        .text("name"))
                .isEqualTo("filed");
    }

    @Test
    void readsEtcdConfigurationFile() throws IOException {
        ConfigValues node = read(file("""
                        # as etcd's sample file has it
                        name: 'm1'
                        data-dir:
                        grpc-keepalive-min-time: 7000000000
                        grpc-keepalive-timeout: 9s
                        listen-client-urls: http://127.0.0.1:1,http://127.0.0.2:1
                        log-outputs: [stderr, /tmp/x.log]
                        max-txn-ops: 64
                        pre-vote: true
                        discovery:
                        cors:
                        client-transport-security:
                          cert-file:
                          client-cert-auth: false
                        """)).node();
        assertThat(node.text("name")).isEqualTo("m1");
        assertThat(node.duration("grpc-keepalive-min-time")).isEqualTo(Duration.ofSeconds(7));
        assertThat(node.duration("grpc-keepalive-timeout")).isEqualTo(Duration.ofSeconds(9));
        assertThat(node.list("listen-client-urls")).containsExactly("http://127.0.0.1:1", "http://127.0.0.2:1");
        assertThat(node.list("log-outputs")).containsExactly("stderr", "/tmp/x.log");
        assertThat(node.number("max-txn-ops")).isEqualTo(64);
    }

    /** YAML would interpret each of these as something other than the literal text. */
    @ParameterizedTest
    @ValueSource(strings = {"12e45678", "1.10", "1e3", "0x10", "007", "yes", "2026-01-02", "'null'", "1_000", ".inf"})
    void preservesStringsInFileAsWritten(String typed) throws IOException {
        ConfigValues node = read(file("name: " + typed + "\ninitial-cluster-token: " + typed))
                .node();
        assertThat(node.text("name")).isEqualTo(typed.replace("'", ""));
        assertThat(node.text("initial-cluster-token")).isEqualTo(typed.replace("'", ""));
    }

    @Test
    void numbersAndSwitchesInAFileMayBeSpelledAsYamlAllows() throws IOException {
        ConfigValues node = read(file("""
                        quota-backend-bytes: 8.589934592e+09
                        heartbeat-interval: 100.0
                        grpc-keepalive-timeout: 9e9
                        strict-reconfig-check: off
                        unsafe-no-fsync: Yes
                        wal-dir: ~
                        """)).node();
        assertThat(node.number("quota-backend-bytes")).isEqualTo(8L << 30);
        assertThat(node.number("heartbeat-interval")).isEqualTo(100);
        assertThat(node.duration("grpc-keepalive-timeout")).isEqualTo(Duration.ofSeconds(9));
        assertThat(node.flag("strict-reconfig-check")).isFalse();
        assertThat(node.flag("unsafe-no-fsync")).isTrue();
        assertThat(node.optionalText("wal-dir")).isEmpty();
        assertFileFails("heartbeat-interval: 1.5", ": invalid value \"1.5\" for --heartbeat-interval: not a number");
        assertFileFails("max-txn-ops: 1e999999999", ": invalid value \"1e999999999\" for --max-txn-ops: not a number");
        assertFileFails("grpc-keepalive-timeout: 1.5", ": invalid value \"1.5\" for --grpc-keepalive-timeout: not a");
    }

    @Test
    void handlesByteOrderMarkLineEndingsAndEncoding() throws IOException {
        assertThat(read(file("\uFEFFname: m1\r\nmax-txn-ops: 64\r\n")).node().text("name"))
                .isEqualTo("m1");
        Path latin = Files.write(dir.resolve("latin.yaml"), "name: m1\n# für\n".getBytes(ISO_8859_1));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(List.of("--config-file=" + latin)))
                .withMessage("read " + latin + ": line 2 is not in UTF-8: save the file in that encoding");
    }

    /** A folded YAML scalar has a trailing newline, and spaces in place of its line breaks. */
    @Test
    void acceptsUrlsOnSeparateLines() throws IOException {
        NodeOptions options = NodeOptions.of(read(file("""
                        name: m1
                        initial-advertise-peer-urls: >
                          HTTP://10.0.0.1:2380
                        initial-cluster: >
                          m1=http://10.0.0.1:2380,
                          m2=http://10.0.0.2:2380
                        listen-metrics-urls: |
                          http://127.0.0.1:1,
                          http://127.0.0.1:2
                        """)).node());
        options.checkBootstrap(UrlEquality.withoutRetries());
        assertThat(options.joining().cluster()).hasToString("m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380");
        assertThat(options.urls().metrics()).hasSize(2);
    }

    @Test
    void ignoresTrailingCarriageReturns() {
        ConfigValues node = read(
                        List.of("--max-learners=2\r"),
                        Map.of(
                                "ETCD_NAME", "m1\r",
                                "ETCD_STRICT_RECONFIG_CHECK", "false\r",
                                "ETCD_WAL_DIR", "\r",
                                "ETCD_CONFIG_FILE", "\r"))
                .node();
        assertThat(node.text("name")).isEqualTo("m1");
        assertThat(node.flag("strict-reconfig-check")).isFalse();
        assertThat(node.optionalText("wal-dir")).isEmpty();
        assertThat(node.number("max-learners")).isEqualTo(2);
    }

    @Test
    void acceptsAndReportsLegacyFlagsFromAllSources() throws IOException {
        Settings settings = read(file("""
                        proxy: 'off'
                        proxy-dial-timeout: 1000
                        enable-v2: true
                        debug: false
                        log-package-levels:
                        experimental-max-learners: 3
                        experimental-snapshot-catch-up-entries: 7
                        experimental-initial-corrupt-check: yes
                        client-transport-security: {ca-file: , client-cert-auth: no}
                        peer-transport-security: {ca-file: '', peer-client-cert-auth: false}
                        socket-options: {reuse-port: true}
                        discovery-config:
                        """));
        assertThat(settings.gone()).containsOnlyKeys("proxy", "proxy-dial-timeout", "debug");
        assertThat(settings.node().flag("enable-v2")).isTrue();
        assertThat(settings.gone()).containsEntry("proxy", "the etcd v2 proxy is not supported");
        assertThat(settings.node().number("max-learners")).isEqualTo(3);
        assertThat(settings.node().number("snapshot-catchup-entries")).isEqualTo(7);
        assertThat(settings.node().text("feature-gates")).isEqualTo("InitialCorruptCheck=true");
        assertThat(settings.node().flag("socket-reuse-port")).isTrue();

        Settings others = read(
                List.of("--enable-v2", "--proxy", "off", "--proxy-read-timeout=0", "--name=a"),
                Map.of("ETCD_DEBUG", "true", "ETCD_PROXY", "on", "ETCD_LOG_PACKAGE_LEVELS", ""));
        assertThat(others.gone()).containsOnlyKeys("--proxy", "--proxy-read-timeout", "ETCD_DEBUG", "ETCD_PROXY");
        assertThat(others.unknownVariables()).isEmpty();
        assertThat(others.node().text("name")).isEqualTo("a");
    }

    @Test
    void rejectsRemovedFeatures() throws IOException {
        assertFileFails("proxy: readonly", " cannot be \"readonly\": the etcd v2 proxy is not supported");
        assertFileFails(
                "peer-transport-security: {ca-file: x.pem}",
                " cannot be \"x.pem\": use --peer-trusted-ca-file and --peer-client-cert-auth");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(List.of("--proxy=on")))
                .withMessage("flag --proxy cannot be \"on\": the etcd v2 proxy is not supported");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(List.of("--config", "q.yaml")))
                .withMessage("flag --config cannot be \"q.yaml\": use --config-file");
    }

    @Test
    void errorsUseLegacyVariableNameAsGiven() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(List.of(), Map.of("ETCD_EXPERIMENTAL_MAX_LEARNERS", "many")))
                .withMessage("ETCD_EXPERIMENTAL_MAX_LEARNERS: invalid value \"many\" for --max-learners: not a number");
        assertThat(read(List.of("--max-learners=1"), Map.of("ETCD_EXPERIMENTAL_MAX_LEARNERS", "2"))
                        .text("max-learners"))
                .isEqualTo("1");
        assertThat(read(List.of(), Map.of("ETCD_EXPERIMENTAL_MAX_LEARNERS", "2"))
                        .origin("max-learners"))
                .isEqualTo("ETCD_EXPERIMENTAL_MAX_LEARNERS");
    }

    @Test
    void warnsOfHarmlessIgnoredEntries() throws IOException {
        Settings settings = read(file("""
                <<: {name: a}
                Name: b
                name: b
                data-dir:
                data-dir: d
                log-level: info
                log-level: warn
                initial-corrupt-check: true
                ---
                metrics: extensive
                ---
                """));

        assertThat(Stream.of("name", "data-dir", "log-level", "metrics").map(settings::text))
                .containsExactly("b", "d", "warn", null);
        assertThat(settings.ignoredEntries())
                .containsOnlyKeys(
                        "name near line 3",
                        "data-dir near line 5",
                        "log-level near line 7",
                        "initial-corrupt-check",
                        "metrics near line 10");
        assertThat(settings.withoutEffect()).isEqualTo(settings.ignoredEntries());
    }

    @Test
    void refusesToDropSettingsForDataClusterOrSecurity() throws IOException {
        assertFileFails("name: a\nname: b", " sets name near line 2");
        assertFileFails("Data-Dir: a\ndata-dir: b", " sets data-dir near line 2");
        assertFileFails("data-dir: a\ndata-dir:", " sets data-dir near line 2");
        assertFileFails("data-dir: a\n<<: {data-dir: b}", " sets data-dir near line 2");
        assertFileFails("name: m1\n---\ndata-dir: /real", " sets data-dir near line 3");
        assertFileFails("---\n---\ndata-dir: /real", " sets data-dir near line 3");
        assertFileFails("name: m1\n---\n- a", " cannot be parsed in line 3");
        assertFileFails(
                "client-transport-security: {client-cert-auth: true}\nclient-transport-security: {cert-file: c}",
                " sets client-transport-security near line 2");
        assertFileFails(
                "peer-transport-security: {client-cert-auth: true, client-cert-auth: false}",
                " sets client-cert-auth near line 1");
    }

    @Test
    void refusesUnknownKeysThatEtcdNeverHad() throws IOException {
        assertFileFails("nmae: x", " has an unknown key: nmae");
        assertFileFails("ldap-url: ldaps://x", " has an unknown key: ldap-url");
        assertFileFails("listen_client_urls: https://x", " has an unknown key: listen_client_urls");
        assertFileFails("etcd: {server: {data-dir: d}}", " has an unknown key: etcd");
        assertFileFails("config-file: {data-dir: d}", " has an unknown key: config-file");
    }

    @Test
    void fileAdvertisesDefaultRouteIfListeningOnAllAddresses() throws IOException {
        String local = "http://localhost:2379";
        assertThat(read(file("listen-client-urls: http://127.0.0.1:8,http://0.0.0.0:7"))
                        .text("advertise-client-urls"))
                .isEqualTo(DefaultRoute.url(7).orElse(local));
        assertThat(read(file("listen-client-urls: http://127.0.0.1:8")).text("advertise-client-urls"))
                .isEqualTo(local);
    }

    @Test
    void errorsNameFileAndMistake() throws IOException {
        assertFileFails("data_dir: x", " has an unknown key: data_dir");
        assertFileFails("encrption-key-file: x", " has an unknown key: encrption-key-file");
        assertFileFails("client-transport: {cert-file: x}", " has an unknown key: client-transport");
        assertFileFails("name: [a", " cannot be parsed in line 1: ");
        assertFileFails("name: &a [*a]", " cannot be parsed in line 1: this value refers to itself");
        assertFileFails("- a", " is not a list of key: value lines");
        assertFileFails("name: {a: b}", " has a section where name needs a value");
        assertFileFails("max-txn-ops: many", ": invalid value \"many\" for --max-txn-ops: not a number");
        assertFileFails("cert-file: x", "flag --cert-file (given as cert-file in ");
        assertFileFails(
                "client-transport-security: {cert-file: x}",
                "flag --cert-file (given as client-transport-security.cert-file in ");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(List.of("--config-file=" + dir.resolve("none")), Map.of()))
                .withMessage("open " + dir.resolve("none") + ": no such file or directory");
    }

    @Test
    void providerInheritsNodeValueUnlessOverridden() {
        assertThat(read(List.of("--heartbeat-interval=50"), Map.of()).of(ROCK).number("heartbeat-interval"))
                .isEqualTo(50);
        assertThat(read(List.of("--heartbeat-interval=50", "--rock-heartbeat-interval=9"), Map.of())
                        .of(ROCK)
                        .number("heartbeat-interval"))
                .isEqualTo(9);
        assertThat(read(List.of(), Map.of()).of(ROCK).number("heartbeat-interval"))
                .isEqualTo(7);
    }

    @Test
    void aFlagThatOnlyAnotherProviderUnderstandsIsRefused() {
        Settings settings = read(List.of("--snapshot-catchup-entries=7", "--heartbeat-interval=50"), Map.of());
        settings.requireTaken("heartbeat-interval", ROCK);
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> settings.requireTaken("snapshot-catchup-entries", ROCK))
                .withMessage("--snapshot-catchup-entries has no effect with rock, which does not support it");
    }

    @Test
    void flagsOfAPluginThatIsNotChosenAreRefused() {
        Settings settings = read(List.of("--sand-grain=coarse"), Map.of());
        settings.requireOwners(List.of(ROCK, SAND));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> settings.requireOwners(List.of(ROCK)))
                .withMessage("--sand-grain is given, but its plugin sand is not selected; selected plugins: rock");
    }

    @Test
    void aProviderMustNotHideAFlagOfTheNode() {
        Provider data = provider(
                "data",
                ConfigSpec.builder().key("dir", ConfigType.TEXT, "x", "A text.").build());
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> new FlagTable(NodeKeys.spec(), List.of(data)))
                .withMessage("provider data has a key dir, but --data-dir is already defined by the node");
    }

    private void assertFileFails(String content, String message) throws IOException {
        List<String> arguments = file(content);
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(arguments))
                .withMessageContaining(message)
                .withMessageContaining(dir.toString())
                .satisfies(e -> assertThat(e.getMessage()).doesNotContain("\n"));
    }

    private List<String> file(String content) throws IOException {
        return List.of("--config-file=" + write(content));
    }

    private Path write(String content) throws IOException {
        return Files.writeString(dir.resolve("quoin.yaml"), content);
    }

    private static Settings read(List<String> arguments) {
        return read(arguments, Map.of());
    }

    private static Settings read(List<String> arguments, Map<String, String> variables) {
        return Settings.read(arguments, variables, NodeKeys.spec(), List.of(ROCK, SAND));
    }

    private static Provider provider(String name, ConfigSpec spec) {
        return new Provider() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public String description() {
                return "A provider of keys.";
            }

            @Override
            public ConfigSpec configSpec() {
                return spec;
            }
        };
    }
}
