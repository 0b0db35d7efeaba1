package dev.quoin.tests.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.Metadata;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Passes hostile key, user and role names through every command that prints them, and runs the commands that those
 * print. etcdctl's commands are exempt, because they keep etcdctl's output.
 */
@Tag("gate")
class HostileNamesIT {
    /** A flag, shell syntax, a forged line, escape sequences with ESC and CSI, DEL, and a change of direction. */
    private static final String NAME = "--debug=MARK'\"\\$(>x)`>x`;\nFORGED\u001b[2J\u009b\u007f\u202e";

    /** Only keys can be invalid UTF-8. */
    private static final ByteString PREFIX =
            ByteString.copyFromUtf8(NAME).concat(ByteString.copyFrom("\u00ff/", ISO_8859_1));

    private static final int KEYS = 60;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}&&[^\n]]|\nFORGED");

    /** The command lines for each command. They have the user's name in NAME, and the prefix in PREFIX. */
    private static final Map<String, List<String>> PRINTS_NAMES = Map.ofEntries(
            entry("quoinctl ls", List.of("--rev=61", "--rev=61 -- \"$PREFIX\"")),
            entry("quoinctl diff", List.of("'' 61 --values")),
            entry("quoinctl du", List.of("")),
            entry("quoinctl top", List.of("--once --by=all --window=1h", "--once --by=all --window=1h -w json")),
            entry("quoinctl diagnose", List.of("", "-w json", "--support-file=support >/dev/null && cat support")),
            entry("quoinctl history", List.of("'' --prefix $ARCHIVE", "'' --prefix $ARCHIVE -w json")),
            entry(
                    "quoinctl revert",
                    List.of(
                            "'' --to-revision=61 --dry-run",
                            "'' --to-revision=61 --changed-by=\"$NAME\" --dry-run $ARCHIVE")),
            entry(
                    "quoinctl quota",
                    List.of(
                            "list",
                            "list -w json",
                            "set --keys=9 -- \"$PREFIX\"x && quoinctl quota remove -- \"$PREFIX\"x",
                            "set --client-user=\"$NAME\" --watches=9")),
            entry(
                    "quoinctl record",
                    List.of("--requests=1 | { read -r begin && quoinctl put -- \"$NAME\" \"$NAME\" && cat; }")),
            entry(
                    "quoinctl contexts",
                    List.of("set one --endpoints=a:1 --user=\"$NAME\" && quoinctl contexts show one")),
            entry("quoinutl log dump", List.of("--data-dir=data --decode")));

    /** The commands that print no such names, or only in protobuf for another program. */
    private static final Set<String> PRINTS_NONE = Set.of(
            "quoinctl migrate-cluster",
            "quoinctl replay",
            "quoinutl migrate",
            "quoinutl snapshot restore",
            "quoinutl snapshot status",
            "quoinutl snapshot save",
            "quoinutl backup list",
            "quoinutl backup base",
            "quoinutl backup verify",
            "quoinutl backup restore",
            "quoinutl backup save",
            "quoinutl backup get",
            "quoinutl backup history",
            "quoinutl hashkv",
            "quoinutl import",
            "quoinutl export",
            "quoinutl defrag",
            "quoinutl version",
            "quoinutl completion");

    @TempDir
    static Path directory;

    private static BackupArchive archive;
    private static Node node;

    /** Lets the hostile user put keys up to revision 61, and delete them all. */
    @BeforeAll
    static void start() {
        archive = BackupArchive.in(directory);
        node = archive.enable(NodeSpec.of(ServerProgram.underTest(), directory.resolve("data")))
                .flag("--bcrypt-cost", "4")
                .start();
        BackupArchive.awaitCurrent(node.spec());
        String name = "'" + TextFormat.escapeBytes(ByteString.copyFromUtf8(NAME)) + "'";
        String prefix = TextFormat.escapeBytes(PREFIX);
        try (ApiClient api = node.client()) {
            for (String user : List.of("'root'", name)) {
                call(api, EtcdMethods.AUTH_USER_ADD, "name: " + user + " password: 'secret'");
                call(api, EtcdMethods.AUTH_ROLE_ADD, "name: " + user);
                call(api, EtcdMethods.AUTH_USER_GRANT_ROLE, "user: " + user + " role: " + user);
            }
            call(
                    api,
                    EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                    "name: " + name + " perm { permType: READWRITE key: '-' range_end: '.' }");
            call(api, EtcdMethods.AUTH_ENABLE, "");
            Metadata login = new Metadata();
            Message response = call(api, EtcdMethods.AUTHENTICATE, "name: " + name + " password: 'secret'");
            login.put(
                    Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                    ((AuthenticateResponse) response).getToken());
            ApiClient user = api.with(login);
            IntStream.range(0, KEYS)
                    .forEach(i -> call(user, EtcdMethods.KV_PUT, "key: '" + prefix + i + "' value: " + name));
            call(user, EtcdMethods.KV_DELETE_RANGE, "key: '" + prefix + "' range_end: '" + prefix + "z'");
        }
        shell("quoinctl quota set --keys=999 -- \"$PREFIX\" && quoinctl quota set --client-user=\"$NAME\" --watches=9")
                .expectSuccess();
        BackupArchive.awaitCurrent(node.spec());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Message call(ApiClient api, EtcdMethods method, String request) {
        try {
            return api.call(method, TextFormat.parse(request, method.request().getClass()), Message.class);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(request, e);
        }
    }

    @Test
    void coversEveryCommand() {
        String own = shell("quoinctl --help").text().replaceAll("(?s).*beyond etcdctl\n(.*?)\n\n.*", "$1");
        Stream<String> ctl = own.lines().map(line -> "quoinctl " + line.strip().split(" ", 2)[0]);
        Stream<String> utl = Pattern.compile("(?m)^quoinutl( [a-z]+\\b)+")
                .matcher(shell("quoinutl --help").text())
                .results()
                .map(command -> command.group());
        Set<String> covered = new HashSet<>(PRINTS_NONE);
        covered.addAll(PRINTS_NAMES.keySet());

        assertThat(Stream.concat(ctl, utl)).containsExactlyInAnyOrderElementsOf(covered);
    }

    static Stream<String> commandLines() {
        return PRINTS_NAMES.entrySet().stream()
                .flatMap(command -> command.getValue().stream().map(rest -> command.getKey() + " " + rest))
                .sorted();
    }

    @ParameterizedTest
    @MethodSource("commandLines")
    void printsNamesAsText(String line) {
        CommandResult result = shell(line).expectSuccess();

        assertThat(result.text()).contains("MARK");
        assertThat(ByteString.copyFrom(result.output()).isValidUtf8()).isTrue();
        assertThat(result.text() + result.errors()).doesNotContainPattern(UNPRINTABLE);
    }

    @Test
    void suggestedCommandKeepsThePrefixAsOneArgument() {
        String next = shell("quoinctl diagnose")
                .text()
                .lines()
                .filter(line -> line.contains("quoinctl revert"))
                .findFirst()
                .orElseThrow()
                .replaceFirst(" *Next: *", "");

        assertThat(shell(next).expectSuccess().text()).contains(KEYS + " to create");
        // Some shells do not know the quotes, and must not run a part of the name.
        new Command(List.of("sh", "-c", "cd \"$0\" && quoinctl() { :; } && " + next, directory.toString()))
                .run("", Duration.ofMinutes(1))
                .expectSuccess();
        assertThat(directory.resolve("x")).doesNotExist();
    }

    private static CommandResult shell(String script) {
        // The JVM cannot pass arbitrary bytes to a process.
        String names = "NAME=$'" + TextFormat.escapeBytes(NAME.getBytes(UTF_8)) + "' PREFIX=$'"
                + TextFormat.escapeBytes(PREFIX) + "'; ";
        String login = script.startsWith("quoinctl contexts") ? "" : "export ETCDCTL_USER=root:secret; ";
        return new Command(List.of("bash", "-c", "cd \"$0\" || exit; " + names + login + script, directory.toString()))
                .with("PATH", ServerProgram.underTest().executable().getParent() + ":" + System.getenv("PATH"))
                .with("HOME", directory.toString())
                .with("XDG_CONFIG_HOME", directory.toString())
                .with("ARCHIVE", "--backup-url=" + archive.url())
                .with("ETCDCTL_ENDPOINTS", node.ports().clientEndpoint())
                .with("ETCDCTL_COMMAND_TIMEOUT", "1m")
                .with("ETCDCTL_DIAL_TIMEOUT", "1m")
                .run("", Duration.ofMinutes(2));
    }
}
