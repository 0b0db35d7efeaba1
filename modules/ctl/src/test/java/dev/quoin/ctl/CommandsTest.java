package dev.quoin.ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.cli.command.CommandLine;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.quota.PrefixSize;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.quota.QuotaUsage;
import dev.quoin.protocol.quota.UsageResponse;
import dev.quoin.protocol.rpc.RangeResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the requests that a command line sends and the output that it prints. */
class CommandsTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream usualOutput = System.out;
    private final InputStream usualInput = System.in;
    private RecordingMember member;

    @BeforeEach
    void begin() throws IOException {
        member = new RecordingMember();
        System.setOut(new PrintStream(output, true, ISO_8859_1));
    }

    @AfterEach
    void end() {
        System.setOut(usualOutput);
        System.setIn(usualInput);
        member.close();
    }

    private int run(String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.add(1, "--endpoints=" + member.endpoint());
        PrintStream out = System.out;
        return new CommandLine(Commands.root("quoinctl"), "quoinctl", out, out).execute(words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "get a | Range key: \"a\"",
                "get a --prefix --limit 3 | Range key: \"a\" range_end: \"b\" limit: 3",
                "get a c --rev 7 --keys-only | Range key: \"a\" range_end: \"c\" revision: 7 keys_only: true",
                "get a --from-key --consistency s | Range key: \"a\" range_end: \"\\000\" serializable: true",
                "get a --sort-by value --order descend | Range key: \"a\" sort_order: DESCEND sort_target: VALUE",
                "get a --min-mod-rev 2 --max-create-rev 9 | Range key: \"a\" min_mod_revision: 2 max_create_revision: 9",
                "put a b --lease 1f --prev-kv | Put key: \"a\" value: \"b\" lease: 31 prev_kv: true",
                "put a --ignore-value | Put key: \"a\" ignore_value: true",
                "del a --prefix | DeleteRange key: \"a\" range_end: \"b\"",
                "compaction 5 --physical | Compact revision: 5 physical: true",
                "lease grant 60 | LeaseGrant TTL: 60",
                "lease revoke 1f | LeaseRevoke ID: 31",
                "lease timetolive 1f --keys | LeaseTimeToLive ID: 31 keys: true",
                "member add m2 --peer-urls=http://h:1 --learner | MemberAdd peerURLs: \"http://h:1\" isLearner: true",
                "member remove a1 | MemberRemove ID: 161",
                "member promote a1 | MemberPromote ID: 161",
                "alarm list | Alarm",
                "quota set /a/ --bytes 2KiB --keys 3 --writes-per-second 4 | Set prefix: \"/a/\" max_bytes: 2048 "
                        + "max_keys: 3 max_writes_per_second: 4",
                "quota set --client-user u --reads-per-second 1 --writes-per-second 2 --watches 3 --leases 4 | SetLimit "
                        + "rule { user: \"u\" max_reads_per_second: 1 max_writes_per_second: 2 max_watches: 3 max_leases: 4 }",
                "quota set --client ::1 --block --for 1m | SetLimit rule { client: \"::1\" block: true } duration_millis: 60000",
                "du /a/ --since 1m | Usage prefix: \"/a/\" since_millis: 60000 limit: 20",
                "role grant-permission r readwrite a --prefix | RoleGrantPermission name: \"r\" "
                        + "perm { permType: READWRITE key: \"a\" range_end: \"b\" }",
                "user add u:secret | UserAdd name: \"u\" password: \"secret\" options { }",
                "user grant-role u r | UserGrantRole user: \"u\" role: \"r\"",
            })
    void sendsRequestForCommandLine(String line, String request) {
        assertThat(run(line)).as(output.toString(ISO_8859_1)).isZero();
        assertThat(member.requests()).contains(request);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "get | needs one argument as key",
                "get a b --prefix | only accept one argument",
                "get a --order up | bad sort order up",
                "put a b --lease x | bad lease ID",
                "lease grant soon | bad TTL",
                "quota set /a/ --bytes much | invalid value \"much\" for --bytes",
                "quota remove | takes one prefix",
                "quota set --user bob --block | --user is your own login",
                "quota set /a/ --block | --block needs --client-user or --client",
                "quota set /a/ --client ::1 --block | name only one",
                "quota set --client ::1 --keys 1 | limit a prefix, not a client",
                "quota set --client ::1 --block --for 0s | must be positive",
                "revert /a/ --to-revision 1 --changed-by= | needs a user name",
                "member remove z | bad member ID",
                "role grant-permission r admin a | ",
            })
    void sendsNoRequestForInvalidCommandLine(String line, String message) {
        assertThat(run(line)).isNotZero();
        assertThat(output.toString(ISO_8859_1)).contains(message == null ? "Error" : message);
        assertThat(member.requests()).isEmpty();
    }

    @Test
    void readsTransactionFromStandardInput() {
        System.setIn(new ByteArrayInputStream("""
                mod("a") > "5"
                value("b") = "x y"

                put a "new value"

                get a --prefix

                """.getBytes(ISO_8859_1)));
        assertThat(run("txn")).as(output.toString(ISO_8859_1)).isZero();
        assertThat(member.requests())
                .singleElement()
                .asString()
                .contains(
                        "compare { result: GREATER target: MOD key: \"a\" mod_revision: 5 }",
                        "compare { target: VALUE key: \"b\" value: \"x y\" }",
                        "success { request_put { key: \"a\" value: \"new value\" } }",
                        "failure { request_range { key: \"a\" range_end: \"b\" } }");
    }

    @ParameterizedTest
    @CsvSource({"'get a', 'a\nb\n'", "'get a --print-value-only', 'b\n'", "'get a --hex', '\\x61\n\\x62\n'"})
    void printsResponse(String line, String printed) {
        KeyValue pair = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setValue(ByteString.copyFromUtf8("b"))
                .build();
        member.answer(
                EtcdMethods.KV_RANGE,
                RangeResponse.newBuilder().addKvs(pair).setCount(1).build());
        assertThat(run(line)).isZero();
        assertThat(output.toString(ISO_8859_1)).isEqualTo(printed);
    }

    @Test
    void listsQuotasWithEscapedPrefixes() {
        QuotaRule rule = QuotaRule.newBuilder()
                .setPrefix(ByteString.copyFrom(new byte[] {'/', (byte) 0xff}))
                .setMaxBytes(1 << 20)
                .build();
        member.answer(
                EtcdMethods.QUOTAS_LIST,
                QuotaListResponse.newBuilder()
                        .addQuotas(QuotaUsage.newBuilder()
                                .setRule(rule)
                                .setUsedBytes(2048)
                                .setCounting(true))
                        .build());
        assertThat(run("quota list")).isZero();
        assertThat(output.toString(ISO_8859_1)).contains("\"/\\xff\"", "at least 2KiB of 1MiB", "unlimited");
    }

    @Test
    void duShowsATreeWithTheLargestPrefixFirst() {
        member.answer(
                EtcdMethods.QUOTAS_USAGE,
                UsageResponse.newBuilder()
                        .setTotal(size("", 1000, 400))
                        .addPrefixes(size("/a/", 300, 0))
                        .addPrefixes(size("/b/", 700, 400))
                        .addPrefixes(size("/b/\033[2J/", 400, 400))
                        .addPrefixes(size("/b/tiny", 1, 0))
                        .build());
        assertThat(run("du")).isZero();
        assertThat(output.toString(ISO_8859_1))
                .containsSubsequence(" /b/ ", "   \"/b/\\x1b[2J/\"", " /a/ ", "total", "Fastest growth: \"/b/\\x1b")
                .doesNotContain("\033", "tiny");
    }

    private static PrefixSize size(String prefix, long liveBytes, long addedBytes) {
        return PrefixSize.newBuilder()
                .setPrefix(ByteString.copyFromUtf8(prefix))
                .setLiveBytes(liveBytes)
                .setAddedBytes(addedBytes)
                .build();
    }

    @Test
    void removingAnUnknownQuotaFails() {
        assertThat(run("quota remove /a/")).isEqualTo(ExitCode.ERROR);
        assertThat(output.toString(ISO_8859_1)).contains("no quota for \"/a/\"");
    }

    @Test
    void debugLogsRequestsWithoutSecrets() {
        PrintStream usualErrors = System.err;
        System.setErr(System.out);
        try {
            assertThat(run("put a hunter1 --debug --user=ann:hunter2")).isZero();
        } finally {
            System.setErr(usualErrors);
        }
        assertThat(output.toString(ISO_8859_1))
                .contains("ETCDCTL_USER=ann:****", "etcdserverpb.KV/Put ended with OK", member.endpoint() + ": READY")
                .doesNotContain("hunter");
    }

    @Test
    void endpointStatusPrintsRaftTermOnce() {
        assertThat(run("endpoint status -w fields")).isZero();
        assertThat(output.toString(ISO_8859_1)).containsOnlyOnce("\"RaftTerm\"");
    }

    @Test
    void exitsWithErrorIfMemberIsUnreachable() {
        member.close();
        assertThat(run("get a --command-timeout=200ms")).isEqualTo(ExitCode.ERROR);
        assertThat(output.toString(ISO_8859_1)).contains("context deadline exceeded");
    }
}
