package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.Metadata;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses {@code quoinctl history} and {@code quoinctl revert --changed-by} on the archive of one member. */
class KeyHistoryIT {
    private static final String ALL = "key: '/app/' range_end: '/app0'";

    @TempDir
    Path directory;

    private BackupArchive archive;
    private NodeSpec spec;

    @BeforeEach
    void configure() {
        archive = BackupArchive.in(directory);
        spec = archive.enable(NodeSpec.of(ServerProgram.underTest(), directory.resolve("member")));
    }

    @Test
    void namesTheAuthorsOfCompactedChanges() {
        try (Node node = spec.start();
                ApiClient api = new ApiClient(node.ports())) {
            BackupArchive.awaitCurrent(spec);
            addUsers(api);
            ApiClient ann = logIn(api, "ann");
            ApiClient bob = logIn(api, "bob");
            IntStream.range(10, 22).forEach(i -> put(ann, "/app/old/" + i, "v"));
            call(ann, EtcdMethods.KV_TXN, """
                    compare { key: '/app/none' target: VERSION version: 1 }
                    success { request_put { key: '/app/not-written' } }
                    failure { request_put { key: '/app/\\033[2J' value: '\\033[2J' } }""");
            call(bob, EtcdMethods.KV_DELETE_RANGE, "key: '/app/old/' range_end: '/app/old0'");
            call(ann, EtcdMethods.LEASE_GRANT, "ID: 7 TTL: 3");
            call(ann, EtcdMethods.KV_PUT, "key: '/app/leased' lease: 7");
            Eventually.until("the lease expires", () -> !values(ann).containsKey("/app/leased"));
            call(logIn(api, "root"), EtcdMethods.KV_COMPACT, "physical: true revision: " + put(bob, "/other", "v"));
            BackupArchive.awaitCurrent(spec);

            assertThat(ctl(node, "root", "history", "/app/", "--prefix")
                            .expectSuccess()
                            .text())
                    .containsSubsequence(
                            "rev 2  user \"ann\"  put /app/old/10 = \"v\"",
                            "user \"ann\"  put \"/app/\\x1b[2J\" = \"\\x1b[2J\"",
                            "user \"bob\"  deleted /app/old/10 (range from \"/app/old/\" to \"/app/old0\")",
                            "and 2 more key(s)",
                            "lease end  deleted /app/leased (lease 0000000000000007 expired",
                            "total of user \"bob\": 0 put(s), 12 deletion(s)")
                    .doesNotContain("not-written", "/other", "\033");
            assertThat(ctl(node, "root", "history", "/app/old/21", "--only-deleted", "-w", "json")
                            .text()
                            .lines())
                    .singleElement()
                    .asString()
                    .contains("\"user\":\"bob\"", "\"prev_kv\"");
            CommandResult absent = ctl(node, "root", "history", "/absent").expectSuccess();
            assertThat(absent.text() + absent.errors())
                    .contains("the backup begins at")
                    .doesNotContain("raise --since");
            assertThat(ctl(node, "bob", "history", "/app/leased").toString())
                    .startsWith("exit code 1")
                    .contains("permission denied");
        }
    }

    @Test
    void undoesOnlyOneUsersChanges() {
        try (Node node = spec.start();
                ApiClient api = new ApiClient(node.ports())) {
            BackupArchive.awaitCurrent(spec);
            addUsers(api);
            ApiClient ann = logIn(api, "ann");
            ApiClient bob = logIn(api, "bob");
            Stream.of("twice", "deleted", "repaired", "shared").forEach(name -> put(ann, "/app/" + name, "good"));
            long start = put(bob, "/app/earlier", "good");
            Stream.of("twice", "twice", "created", "repaired", "shared")
                    .forEach(name -> put(bob, "/app/" + name, "bad"));
            call(bob, EtcdMethods.KV_DELETE_RANGE, "key: '/app/deleted'");
            Stream.of("repaired", "shared", "own").forEach(name -> put(ann, "/app/" + name, "new"));
            put(bob, "/app/shared", "bad");
            BackupArchive.awaitCurrent(spec);
            String[] revert = {"revert", "/app/", "--changed-by=bob", "--to-revision=" + start, "--yes"};

            assertThat(ctl(node, "root", revert).toString())
                    .startsWith("exit code 1")
                    .contains("! /app/repaired: skipped, user \"ann\" has changed it since", "reverted 4 key(s)");

            assertThat(values(ann))
                    .isEqualTo(Map.of(
                            "/app/earlier", "good",
                            "/app/twice", "good",
                            "/app/deleted", "good",
                            "/app/repaired", "new",
                            "/app/shared", "new",
                            "/app/own", "new"));
            assertThat(ctl(node, "root", revert).text()).contains("0 to create, 0 to change, 0 to delete, 1 skipped");
        }
    }

    @Test
    void reportsAGapInTheBackup() {
        for (String value : List.of("before", "lost", "after")) {
            boolean hasBackup = !value.equals("lost");
            try (Node node = (hasBackup ? archive.enable(spec) : spec.flag("--backup-url", "")).start();
                    ApiClient api = new ApiClient(node.ports())) {
                if (hasBackup) {
                    BackupArchive.awaitCurrent(spec);
                }
                put(api, "/app/key", value);
                if (hasBackup) {
                    BackupArchive.awaitCurrent(spec);
                }
                if (value.equals("after")) {
                    CommandResult history =
                            ctl(node, "root", "history", "/app/key").expectSuccess();
                    assertThat(history.text()).containsSubsequence("\"before\"", "\"after\"");
                    assertThat(history.errors()).contains("the backup lacks the changes between");
                    assertThat(ctl(node, "root", "revert", "/app/", "--changed-by=bob", "--to-revision=2", "--yes")
                                    .errors())
                            .contains("choose a later point");
                }
                // After a kill, the next start would apply the last write again, and upload it.
                node.terminate();
            }
        }
    }

    @Test
    void refusesToUndoChangesThatItCannotKnow() {
        try (Node node = spec.flag("--backup-interval", "1h").start();
                ApiClient api = new ApiClient(node.ports())) {
            Eventually.until(
                    "the first base", () -> BackupArchive.metric(spec, "quoin_backup_base_timestamp_seconds") > 0);
            addUsers(api);
            put(logIn(api, "bob"), "/app/key", "bad");

            assertThat(ctl(
                                    node,
                                    "root",
                                    "revert",
                                    "/app/",
                                    "--changed-by=bob",
                                    "--to-revision=1",
                                    "--yes",
                                    "--command-timeout=5s")
                            .toString())
                    .startsWith("exit code 1")
                    .contains("lacks the changes up to revision 2");
        }
    }

    @Test
    void refusesSharedAccountsAndFuturePointsAndKeepsClientLimits() {
        try (Node node = spec.start();
                ApiClient api = new ApiClient(node.ports())) {
            BackupArchive.awaitCurrent(spec);
            addUsers(api);
            ApiClient root = logIn(api, "root");
            call(root, EtcdMethods.AUTH_USER_ADD, "name: 'quoin-roles-1' password: 'secret' options {}");
            call(root, EtcdMethods.AUTH_USER_GRANT_ROLE, "user: 'quoin-roles-1' role: 'bob'");
            put(logIn(api, "quoin-roles-1"), "/app/key", "v");
            call(root, EtcdMethods.QUOTAS_SET_LIMIT, "rule { user: 'bob' block: true }");

            assertThat(undo(node, "ldap:bob", 1)).startsWith("exit code 1").contains("cannot tell whether ldap:bob");
            assertThat(undo(node, "quoin-roles-1", 1))
                    .doesNotStartWith("exit code 0")
                    .contains("needs a single user");
            assertThat(undo(node, "ann", 99)).startsWith("exit code 1").contains("is in the future");
            assertThat(undo(node, "ann", 1)).startsWith("exit code 0").contains("has changed no key");
            assertThat(ctl(node, "root", "history", "/app/key").toString())
                    .contains("an external user of", "is shared by");
            assertThat(ctl(node, "root", "revert", "", "--to-revision=1", "--yes")
                            .expectSuccess()
                            .text())
                    .contains("- /app/key")
                    .doesNotContain("__quoin/limit/");
        }
    }

    private String undo(Node node, String user, long revision) {
        return ctl(node, "root", "revert", "/app/", "--changed-by=" + user, "--to-revision=" + revision, "--yes")
                .toString();
    }

    private CommandResult ctl(Node node, String user, String... words) {
        Stream<String> flags = Stream.of(
                "--user=" + user + ":secret", "--endpoints=" + node.ports().clientEndpoint());
        return archive.run("quoinctl", Stream.concat(Stream.of(words), flags).toArray(String[]::new));
    }

    private static void addUsers(ApiClient api) {
        for (String name : List.of("root", "ann", "bob")) {
            call(api, EtcdMethods.AUTH_USER_ADD, "name: '" + name + "' password: 'secret' options {}");
            call(api, EtcdMethods.AUTH_ROLE_ADD, "name: '" + name + "'");
            call(api, EtcdMethods.AUTH_USER_GRANT_ROLE, "user: '" + name + "' role: '" + name + "'");
            call(
                    api,
                    EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                    "name: '" + name + "' perm { permType: READWRITE key: '/' range_end: '0' }");
        }
        call(api, EtcdMethods.AUTH_ENABLE, "");
    }

    private static ApiClient logIn(ApiClient api, String user) {
        Message response = call(api, EtcdMethods.AUTHENTICATE, "name: '" + user + "' password: 'secret'");
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                ((AuthenticateResponse) response).getToken());
        return api.with(headers);
    }

    private static long put(ApiClient api, String key, String value) {
        Message response = call(api, EtcdMethods.KV_PUT, "key: '" + key + "' value: '" + value + "'");
        return ((PutResponse) response).getHeader().getRevision();
    }

    private static Map<String, String> values(ApiClient api) {
        return ((RangeResponse) call(api, EtcdMethods.KV_RANGE, ALL))
                .getKvsList().stream()
                        .collect(Collectors.toMap(
                                kv -> kv.getKey().toStringUtf8(),
                                kv -> kv.getValue().toStringUtf8()));
    }

    private static Message call(ApiClient api, EtcdMethods method, String text) {
        Message.Builder request = method.request().newBuilderForType();
        try {
            TextFormat.merge(text, request);
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(e);
        }
        return api.call(method, request.build(), Message.class);
    }
}
