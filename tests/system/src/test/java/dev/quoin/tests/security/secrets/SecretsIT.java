package dev.quoin.tests.security.secrets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Puts a distinct marker into every secret input, and searches all outputs of the member and the tools for the markers.
 * {@code -Dquoin.home} selects the distribution.
 */
@Tag("gate")
class SecretsIT {
    /** The arguments of each tool. SOURCE has the encrypted data, and TARGET is an empty directory. */
    private static final List<Map.Entry<String, String>> TOOLS = List.of(
            entry("snapshot save", "TARGET/snapshot --data-dir=SOURCE/data KEYS"),
            entry("backup save", "TARGET/snapshot ARCHIVE"),
            entry("snapshot status", "SOURCE/snapshot-save/snapshot KEYS"),
            entry("hashkv", "SOURCE/backup-save/snapshot"),
            entry("snapshot restore", "SOURCE/backup-save/snapshot --data-dir=TARGET/data"),
            entry("backup restore", "--data-dir=TARGET/data ARCHIVE"),
            entry("backup list", "ARCHIVE"),
            entry("backup verify", "ARCHIVE"),
            entry("backup get", "key ARCHIVE"),
            entry("backup history", "key ARCHIVE"),
            entry("log dump", "--data-dir=SOURCE/data KEYS"),
            entry("export", "--data-dir=SOURCE/data --to-etcd=TARGET/etcd KEYS"),
            entry("import", "--from-etcd=SOURCE/export/etcd --data-dir=TARGET/data KEYS"),
            entry("migrate", "--from-dir=SOURCE/data --to-dir=TARGET/data --to-backend=lmdb KEYS"),
            entry("defrag", "--data-dir=SOURCE/data KEYS"));

    private static final List<String> TOOLS_WITHOUT_DATA = List.of("backup base", "version", "completion");

    private static List<Product.Flag> flags;
    private static Set<String> possiblePages;

    private final Markers markers = new Markers();
    private final Set<String> leaks = new ConcurrentSkipListSet<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    Path inputs;

    @TempDir
    Path outputs;

    enum Source {
        FLAGS,
        VARIABLES,
        FILE
    }

    @BeforeAll
    static void discover() throws IOException {
        flags = Product.flags();
        possiblePages = Product.possiblePages();
    }

    /** Runs after a failure too, which may be the consequence of a leak. */
    @AfterEach
    void requireNoLeaks() {
        http.shutdownNow();
        assertThat(leaks).as("leaks").isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void runningMemberRevealsNoSecret(Source source) throws Exception {
        NodeSpec spec = spec();
        int metricsPort = Ports.free().client();
        try (Services services = new Services()) {
            MarkedSettings settings = new MarkedSettings(markers, services, inputs, spec.ports(), spec.dataDir());
            settings.variables().forEach(spec::environment);
            configure(spec, source, settings.ofRunningMember(flags, outputs, metricsPort));
            try (Node node = spec.start()) {
                sendSecrets(node);
                assertThat(searchPages(spec.ports().client()))
                        .contains("/metrics", "/debug/vars", "/debug/recording", "/console/");
                assertThat(searchPages(spec.ports().peer())).contains("/version");
                assertThat(searchPages(metricsPort)).contains("/metrics").noneMatch(page -> page.startsWith("/debug"));
                Poll.untilSuccess("spans and a refused upload", Product.TIMEOUT, () -> {
                    assertThat(new String(services.traces(), ISO_8859_1)).contains("Txn", "Authenticate");
                    return assertThat(services.refusals()).isPositive();
                });
                leaks.addAll(markers.inFiles(outputs));
                stop(node);
            }
            leaks.addAll(markers.in("a trace", services.traces()));
        }
        assertThat(outputs.resolve("audit.log")).isNotEmptyFile();
        leaks.addAll(markers.inFiles(outputs));
    }

    @Test
    void configurationOutputAndErrorsRevealNoSecret() throws IOException {
        List<Product.Flag> sensitive = flags.stream()
                .filter(flag -> flag.isSecret() || flag.isUrl() || flag.isSecretFile())
                .toList();
        assertThat(sensitive)
                .extracting(Product.Flag::name)
                .contains("s3-secret-access-key", "encryption-key-command", "postgres-url", "key-file");
        try (Services services = new Services()) {
            MarkedSettings settings =
                    new MarkedSettings(markers, services, inputs, Ports.free(), outputs.resolve("data"));
            for (Product.Flag flag : sensitive) {
                List<String> forms = flag.isSecret()
                        ? List.of("config", "config --yaml", "config --check")
                        : List.of(flag.isUrl() && !flag.plugin().isEmpty() ? "config --changed" : "config --check");
                for (String form : forms) {
                    List<String> words = new ArrayList<>(List.of(form.split(" ")));
                    settings.with(flag).forEach((name, value) -> words.add("--" + name + "=" + value));
                    Command command = Product.command("quoin", words);
                    settings.variables().forEach(command::with);
                    CommandResult result = command.run("", Product.TIMEOUT);
                    leaks.addAll(markers.in(form, result.toString()));
                    assertThat(result.errors()).as(flag.name()).doesNotContain("is not selected");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "misspelled-password: SECRET",
                "discovery-password: SECRET\ndiscovery-password: other",
                "discovery-password: \"SECRET"
            })
    void errorsInTheConfigurationFileRevealNoSecret(String yaml) throws IOException {
        Path file =
                Files.writeString(inputs.resolve("quoin.yaml"), yaml.replace("SECRET", markers.create("a YAML value")));
        CommandResult result = Product.command("quoin", List.of("config", "--config-file=" + file))
                .run("", Product.TIMEOUT);
        assertThat(result.errors()).contains(file.toString());
        leaks.addAll(markers.in("the error", result.toString()));
    }

    @Test
    void otherUsersCannotReadData() throws Exception {
        Path log = sharedDirectory("wal");
        sharedDirectory("data");
        sharedDirectory("data/member");
        sharedDirectory("archive");
        NodeSpec spec = withBackup(spec()).flag("--wal-dir", log.toString()).flag("--raft-log-compression", "none");
        try (Node node = spec.start()) {
            putAndUpload(node, "a stored value");
            stop(node);
        }
        assertThat(markers.inFiles(log)).isNotEmpty();
        assertThat(markers.inFiles(outputs.resolve("archive"))).isNotEmpty();
        leaks.addAll(markers.inSharedFiles(outputs));

        for (Path file : Markers.files(log)) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        }
        Path foreign = Files.setPosixFilePermissions(
                Files.createFile(log.resolve("other.log")), PosixFilePermissions.fromString("rw-r--r--"));
        try (Node _ = spec.start()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(foreign)))
                    .isEqualTo("rw-r--r--");
            leaks.addAll(markers.inSharedFiles(outputs));
        }
    }

    @Test
    void toolsWritePlaintextOnlyOnRequest() throws Exception {
        assertThat(Product.tools())
                .filteredOn(tool -> !TOOLS_WITHOUT_DATA.contains(tool))
                .containsExactlyInAnyOrderElementsOf(
                        TOOLS.stream().map(Map.Entry::getKey).toList());
        try (Node node =
                withBackup(spec()).flag("--encryption-key-file", keys()).start()) {
            putAndUpload(node, "a stored value");
            stop(node);
        }
        leaks.addAll(markers.inFiles(outputs));
        List<String> refusing = new ArrayList<>();
        for (Map.Entry<String, String> tool : TOOLS) {
            Path target = sharedDirectory(tool.getKey().replace(' ', '-'));
            String line = tool.getKey() + " " + tool.getValue();
            CommandResult result = runAndSearch(line, target);
            if (result.errors().contains("pass --plaintext")) {
                refusing.add(tool.getKey());
                requirePlaintext(line, target);
            } else {
                result.expectSuccess();
            }
        }
        assertThat(refusing)
                .containsExactly(
                        "snapshot restore", "backup restore", "backup get", "backup history", "log dump", "export");
        assertThat(runAndSearch(
                                "backup restore --data-dir=TARGET/data ARCHIVE KEYS --plaintext",
                                sharedDirectory("both"))
                        .errors())
                .contains("mutually exclusive");
        requirePlaintext("snapshot save TARGET/snapshot --data-dir=SOURCE/data KEYS", sharedDirectory("plain-1"));
        requirePlaintext("backup save TARGET/snapshot ARCHIVE", sharedDirectory("plain-2"));
        runAndSearch(
                        "snapshot restore SOURCE/snapshot-save/snapshot --data-dir=TARGET/data KEYS",
                        sharedDirectory("encrypted"))
                .expectSuccess();
    }

    @Test
    void plaintextFromBeforeTheKeyExpiresFromTheArchive() throws Exception {
        NodeSpec spec = withBackup(spec());
        try (Node node = spec.start()) {
            putAndUpload(node, "a value from before the key");
            stop(node);
        }
        assertThat(markers.inFiles(outputs.resolve("archive"))).isNotEmpty();
        try (Node node = spec.flag("--encryption-key-file", keys()).start()) {
            putAndUpload(node, "a later value");
            stop(node);
        }
        CommandResult list = tool("backup list ARCHIVE", outputs).run("", Product.TIMEOUT);
        try (Node node = spec.flag("--backup-retention", "1s")
                .flag("--backup-base-interval", "1s")
                .start()) {
            Poll.untilSuccess("the expiry of the plaintext", Product.TIMEOUT, () -> {
                put(node, "a later value");
                return assertThat(markers.inFiles(outputs.resolve("archive"))).hasSize(0);
            });
            stop(node);
        }
        assertThat(list.expectSuccess().errors()).contains("is not encrypted");
        leaks.addAll(markers.inFiles(outputs));
        requirePlaintext("backup save TARGET/snapshot ARCHIVE", sharedDirectory("saved"));
    }

    @Test
    void leaderWarnsOfPlaintextThatDoesNotExpire() throws Exception {
        try (Node node = withBackup(spec()).start()) {
            putAndUpload(node, "a value of another cluster");
        }
        NodeSpec other = withBackup(spec())
                .flag("--data-dir", outputs.resolve("other").toString())
                .flag("--encryption-key-file", keys())
                .flag("--backup-retention", "1s");
        try (Node node = other.start()) {
            node.log()
                    .awaitLine(
                            line -> line.contains("retention keeps an unencrypted timeline"),
                            Product.TIMEOUT,
                            "the warning");
        }
    }

    @Test
    void noPlaintextStaysBehindAnEncryptedImport() throws Exception {
        NodeSpec spec = spec();
        try (Node node = spec.start()) {
            put(node, "a stored value");
            stop(node);
        }
        tool("export --data-dir=SOURCE/data --to-etcd=TARGET/etcd", outputs)
                .run("", Product.TIMEOUT)
                .expectSuccess();
        Path imported = outputs.resolve("etcd");
        assertThat(markers.inFiles(imported)).isNotEmpty();
        spec.flag("--data-dir", imported.toString())
                .flag("--import-etcd-data", "true")
                .flag("--encryption-key-file", keys());
        try (Node node = spec.start()) {
            Poll.untilSuccess(
                    "the deletion of etcd's files",
                    Product.TIMEOUT,
                    () -> assertThat(markers.inFiles(imported)).hasSize(0));
            node.kill();
        }
        try (Node node = spec.start()) {
            assertThat(call(node, "kv/range", "{'key':'a2V5'}", "")).contains(encoded("a stored value"));
        }
    }

    /** Returns a member whose standard output and temporary files are among the outputs. */
    private NodeSpec spec() throws IOException {
        List<String> wrapper = new ArrayList<>(Product.USUAL_UMASK);
        wrapper.addAll(List.of(
                "sh", "-c", "exec \"$@\" >>\"$0\"", outputs.resolve("stdout").toString()));
        String properties =
                "-Djava.io.tmpdir=" + sharedDirectory("tmp") + " -Dpassword=" + markers.create("a system property");
        return NodeSpec.of(Product.member(), outputs.resolve("data"))
                .through(wrapper)
                .environment("QUOIN_JAVA_OPTS", Command.javaOptionsWith(properties));
    }

    private NodeSpec withBackup(NodeSpec spec) {
        return spec.flag("--backup-url", "file://" + outputs.resolve("archive")).flag("--backup-interval", "100ms");
    }

    private void configure(NodeSpec spec, Source source, Map<String, String> settings) throws IOException {
        settings.keySet().forEach(name -> spec.without("--" + name));
        switch (source) {
            case FLAGS -> settings.forEach((name, value) -> spec.flag("--" + name, value));
            case VARIABLES ->
                settings.forEach((name, value) ->
                        spec.environment("QUOIN_" + name.replace('-', '_').toUpperCase(Locale.ROOT), value));
            case FILE -> {
                String yaml = settings.entrySet().stream()
                        .map(setting -> setting.getKey() + ": '" + setting.getValue() + "'\n")
                        .collect(Collectors.joining());
                spec.flag(
                        "--config-file",
                        Files.writeString(inputs.resolve("quoin.yaml"), yaml).toString());
            }
        }
    }

    /** Sends passwords, tokens and values, in requests that succeed and in requests that fail. */
    private void sendSecrets(Node node) throws IOException, InterruptedException {
        String password = markers.create("a password");
        String login = "{'name':'root','password':'%s'}";
        put(node, "a stored value");
        call(node, "auth/user/add", login.formatted(markers.create("a former password")), "");
        call(node, "auth/user/add", login.formatted(markers.create("the password of a duplicate user")), "");
        call(node, "auth/user/changepw", login.formatted(password), "");
        call(node, "auth/user/grant", "{'user':'root','role':'root'}", "");
        assertThat(call(node, "auth/enable", "{}", "")).doesNotContain("error");
        assertThat(call(node, "auth/authenticate", login.formatted(markers.create("a wrong password")), ""))
                .contains("authentication failed");
        String token = JsonParser.parseString(call(node, "auth/authenticate", login.formatted(password), ""))
                .getAsJsonObject()
                .get("token")
                .getAsString();
        markers.add("a token", token.substring(token.lastIndexOf('.') + 1));
        String txn =
                "{'compare':[{'key':'a2V5','target':'VALUE','value':'%s'}],'failure':[{'requestPut':{'key':'a2V5','value':'%s','prevKv':true}}]}"
                        .formatted(encoded("a compared value"), encoded("a value in a transaction"));
        assertThat(call(node, "kv/txn", txn, token)).contains(encoded("a stored value"));
        assertThat(call(node, "kv/txn", txn, markers.create("a wrong token"))).contains("invalid auth token");
        assertThat(call(
                        node,
                        "kv/put",
                        "{'key':'a2V5','lease':1,'value':'%s'}".formatted(encoded("a refused value")),
                        token))
                .contains("lease not found");
        leaks.addAll(new QuoinctlRuns(markers, node, password).search(sharedDirectory("support")));
    }

    /** Requests every possible page without a login, and returns those that exist. */
    private Set<String> searchPages(int port) throws IOException, InterruptedException {
        Set<String> found = new TreeSet<>();
        for (String page : possiblePages) {
            URI url = URI.create("http://127.0.0.1:" + port + page + "?seconds=1&verbose");
            HttpResponse<byte[]> response = http.send(
                    HttpRequest.newBuilder(url).timeout(Product.TIMEOUT).build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            leaks.addAll(markers.in(url.toString(), response.body()));
            leaks.addAll(markers.in(url.toString(), response.headers().toString()));
            if (response.statusCode() == 200) {
                found.add(page);
            }
        }
        return found;
    }

    private String call(Node node, String method, String json, String token) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(node.ports().clientUrl() + "/v3/" + method))
                .timeout(Product.TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
        if (!token.isEmpty()) {
            request.header("Authorization", token);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    private String encoded(String input) {
        return Base64.getEncoder().encodeToString(markers.create(input).getBytes(ISO_8859_1));
    }

    private void put(Node node, String input) throws IOException, InterruptedException {
        assertThat(call(node, "kv/put", "{'key':'a2V5','value':'" + encoded(input) + "'}", ""))
                .contains("revision");
    }

    private void putAndUpload(Node node, String input) throws IOException, InterruptedException {
        put(node, input);
        double now = System.currentTimeMillis() / 1000.0;
        HttpRequest metrics = HttpRequest.newBuilder(URI.create(node.ports().clientUrl() + "/metrics"))
                .build();
        Poll.untilSuccess(
                "the upload",
                Product.TIMEOUT,
                () -> assertThat(http.send(metrics, HttpResponse.BodyHandlers.ofString())
                                .body()
                                .lines())
                        .anyMatch(line -> line.startsWith("quoin_backup_restorable_timestamp_seconds")
                                && Double.parseDouble(line.substring(line.lastIndexOf(' '))) >= now));
    }

    private void stop(Node node) {
        node.terminate();
        leaks.addAll(markers.in("the log", String.join("\n", node.log().toEnd(Duration.ofSeconds(30)))));
    }

    private String keys() throws IOException {
        return Files.writeString(inputs.resolve("keys"), markers.createKey("the encryption key"))
                .toString();
    }

    /** Creates a directory with the mode of a freshly mounted volume. */
    private Path sharedDirectory(String name) throws IOException {
        return Files.setPosixFilePermissions(
                Files.createDirectories(outputs.resolve(name)), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Returns a quoinutl command with the variable that the Helm chart sets for an encrypted backup. */
    private Command tool(String line, Path target) throws IOException {
        String keys = keys();
        List<String> words = List.of(line.split(" ")).stream()
                .map(word -> word.replace("KEYS", "--encryption-key-file=" + keys)
                        .replace("ARCHIVE", "--backup-url=file://SOURCE/archive")
                        .replace("SOURCE", outputs.toString())
                        .replace("TARGET", target.toString()))
                .toList();
        return Product.command("quoinutl", words)
                .with("QUOIN_BACKUP_KEY_FILE", keys)
                .with("QUOIN_JAVA_OPTS", Command.javaOptionsWith("-Djava.io.tmpdir=" + target));
    }

    /** Runs a tool, and searches its directory meanwhile, because the tool deletes its temporary files. */
    private CommandResult runAndSearch(String line, Path target) throws IOException {
        Command command = tool(line, target);
        CompletableFuture<CommandResult> running = CompletableFuture.supplyAsync(
                () -> command.run("", Product.TIMEOUT),
                task -> Thread.ofPlatform().start(task));
        CommandResult result;
        do {
            result = running.copy()
                    .completeOnTimeout(null, 30, TimeUnit.MILLISECONDS)
                    .join();
            leaks.addAll(markers.inFiles(target));
        } while (result == null);
        leaks.addAll(markers.in(line, result.toString()));
        return result;
    }

    /** Runs a tool with {@code --plaintext}. That proves that the search can find its output, which must be private. */
    private void requirePlaintext(String line, Path target) throws IOException {
        CommandResult result =
                tool(line + " --plaintext", target).run("", Product.TIMEOUT).expectSuccess();
        List<String> found = new ArrayList<>(markers.in(line, result.output()));
        found.addAll(markers.inFiles(target));
        assertThat(found).as(line).isNotEmpty().allMatch(place -> place.contains("value"));
        leaks.addAll(markers.inSharedFiles(target));
    }
}
