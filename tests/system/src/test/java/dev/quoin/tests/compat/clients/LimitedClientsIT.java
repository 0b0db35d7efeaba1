package dev.quoin.tests.compat.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.LimitUsage;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Handshake;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.Metadata;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that real libraries recover from a block and from the limits on watches, on three members with TLS and users.
 * Select them with {@code -Dquoin.clients=go,java,python,node}.
 */
class LimitedClientsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String RULE_OWNER = "user: 'app'";
    private static final String LIMITED = "too many requests";

    private static ProcessCluster members;
    private static ApiClient root;
    private static Path caFile;

    private ClientApplication application;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Authority authority = Authority.named("ca");
        caFile = Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("member").hosts("127.0.0.1", "localhost").issue().write(directory, "member");
        members = new ProcessCluster(ServerProgram.underTest(), "https", "http")
                .addMembers(3, directory, "data")
                .flag("--cert-file", directory.resolve("member.crt").toString())
                .flag("--key-file", directory.resolve("member.key").toString())
                .flag("--auth-token-ttl", "3600")
                .flag("--memory", "224MiB");
        members.launch().awaitReady(TIMEOUT);
        root = new ApiClient(members.nodes().getFirst().ports(), TIMEOUT, Handshake.grpc(null, authority));
        for (String name : List.of("root", "app")) {
            call(EtcdMethods.AUTH_USER_ADD, "name: '" + name + "' password: 'secret' options {}");
            call(EtcdMethods.AUTH_ROLE_ADD, "name: '" + name + "'");
            call(EtcdMethods.AUTH_USER_GRANT_ROLE, "user: '" + name + "' role: '" + name + "'");
        }
        call(
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                "name: 'app' perm { permType: READWRITE key: '/' range_end: '0' }");
        call(EtcdMethods.AUTH_ENABLE, "");
        AuthenticateResponse login =
                (AuthenticateResponse) call(EtcdMethods.AUTHENTICATE, "name: 'root' password: 'secret'");
        Metadata token = new Metadata();
        token.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), login.getToken());
        root = root.with(token);
    }

    @AfterAll
    static void stop() {
        if (root != null) {
            root.close();
        }
        if (members != null) {
            members.close();
        }
    }

    @AfterEach
    void stopApplication() throws Exception {
        if (application != null) {
            application.close();
            removeRule();
            call(EtcdMethods.KV_DELETE_RANGE, "key: '/' range_end: '0'");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GO", "JAVA", "PYTHON", "NODE"})
    void recoversWithoutARestart(ForeignClient client, @TempDir Path directory) throws Exception {
        client.buildOrSkip();
        String endpoint = "localhost:" + members.nodes().getFirst().ports().client();
        application = new ClientApplication(
                client, List.of(endpoint, caFile.toString(), "app", "secret"), directory.resolve("output"));

        recoversFromABlock(client == ForeignClient.GO);
        recoversFromTheLimitOfARule();
        recoversFromAFullHeap();
    }

    /** Each client logs in to reopen its stream, and the last logins wait for more than 5 s. */
    @ParameterizedTest
    @CsvSource({"80, block: true", "12, block: true max_writes_per_second: 1"})
    void manyGoClientsKeepTheirWatchesWhileTheirAddressIsBlocked(int clients, String limits, @TempDir Path directory)
            throws Exception {
        ForeignClient.GO.buildOrSkip();
        String endpoint = "127.0.0.1:" + members.nodes().getFirst().ports().client();
        application = new ClientApplication(
                ForeignClient.GO, List.of(endpoint, caFile.toString(), "app", "secret"), directory.resolve("output"));
        for (int i = 0; i < clients; i++) {
            application.send("watch-once /a");
        }
        await("all watches", () -> Collections.frequency(application.lines(), "watching /a") == clients);

        call(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '127.0.0.1' " + limits + " }");
        try {
            // The block ends each stream, including the renewals of the session, and then holds its successor.
            awaitRejections(2 * (clients + 1));
            call(EtcdMethods.AUTHENTICATE, "name: 'root' password: 'secret'");
        } finally {
            call(EtcdMethods.QUOTAS_REMOVE_LIMIT, "client: '127.0.0.1'");
        }

        call(EtcdMethods.KV_PUT, "key: '/a' value: 'after'");
        await("all events", () -> Collections.frequency(application.lines(), "event /a after") == clients);
        assertThat(application.lines()).noneMatch(line -> line.startsWith("failed"));
    }

    private void recoversFromABlock(boolean campaigns) throws Exception {
        run("watch /a", "watching /a");
        run("lock /mutex", "locked /mutex");
        expectEvent("/a", "before");
        if (campaigns) {
            call(EtcdMethods.LEASE_GRANT, "ID: 1 TTL: 600");
            call(EtcdMethods.KV_PUT, "key: '/election/1' lease: 1");
            application.send("campaign /election");
            await("the candidate's key", () -> count("/election/") == 2);
        }

        setRule("block: true");
        run("get /a", "failed get: ");
        application.send("watch /b");
        call(EtcdMethods.KV_PUT, "key: '/a' value: 'during'");
        if (campaigns) {
            call(EtcdMethods.LEASE_REVOKE, "ID: 1");
        }
        run("unlock /mutex", "unlocked /mutex");
        assertThat(count("/mutex") + count("/locks/")).as("the lock's keys").isZero();
        // Go's client reopens each of its two streams only once.
        awaitRejections(campaigns ? 5 : 6);
        assertThat(application.lines())
                .doesNotContain("event /a during", "watching /b", "elected /election")
                .anyMatch(line -> line.startsWith("failed get: ") && line.contains(LIMITED));

        removeRule();
        run("get /a", "got /a");
        expect("event /a during");
        expect("watching /b");
        expectEvent("/b", "after-the-block");
        if (campaigns) {
            expect("elected /election");
        }
    }

    private void recoversFromTheLimitOfARule() throws Exception {
        setRule("max_watches: 2");
        application.send("watch /c");
        awaitRejections(3);
        expectEvent("/a", "at-the-limit");
        assertThat(application.lines()).doesNotContain("watching /c");
        await("the error", () -> application.transcript().contains("limited this client's watches"));

        removeRule();
        expectEvent("/a", "after-the-limit");
        expectEvent("/b", "after-the-limit");
        expect("watching /c");
        expectEvent("/c", "after-the-limit");
    }

    private void recoversFromAFullHeap() throws Exception {
        // The filling watches leave less space than this key needs.
        String key = "/d" + "d".repeat(900);
        try (ApiStream filler = root.asGoClient().open(EtcdMethods.WATCH)) {
            for (int bytes : List.of(500_000, 20_000, 500)) {
                WatchRequest.Builder watch = WatchRequest.newBuilder();
                TextFormat.merge("create_request { key: '" + "f".repeat(bytes) + "' }", watch);
                do {
                    filler.send(watch.build());
                } while (!filler.next(WatchResponse.class).getCanceled());
            }
            application.send("watch " + key);
            // No counter shows these refusals. Four reads at this rate leave the library time for some attempts.
            setRule("max_reads_per_second: 1");
            for (int i = 0; i < 4; i++) {
                run("get /pause" + i, "got /pause" + i);
            }
            removeRule();
            expectEvent("/a", "full-heap");
            assertThat(application.lines()).doesNotContain("watching " + key);
        }

        expect("watching " + key);
        expectEvent(key, "free-heap");
    }

    private void run(String command, String output) throws Exception {
        application.send(command);
        expect(output);
    }

    private void expectEvent(String key, String value) throws Exception {
        call(EtcdMethods.KV_PUT, "key: '" + key + "' value: '" + value + "'");
        expect("event " + key + " " + value);
    }

    private void expect(String output) throws Exception {
        await(output, () -> application.lines().stream().anyMatch(line -> line.startsWith(output)));
    }

    /** Waits until the library has tried several times. */
    private void awaitRejections(int count) throws Exception {
        await(count + " rejections", () -> {
            QuotaListResponse rules = (QuotaListResponse) call(EtcdMethods.QUOTAS_LIST, "");
            return rules.getLimitsList().stream()
                            .mapToLong(LimitUsage::getRejected)
                            .sum()
                    >= count;
        });
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("timed out waiting for " + what + "\n" + application.transcript());
            }
            Thread.sleep(50);
        }
    }

    private static long count(String prefix) throws Exception {
        RangeResponse keys =
                (RangeResponse) call(EtcdMethods.KV_RANGE, "key: '" + prefix + "' range_end: '" + prefix + "~'");
        return keys.getCount();
    }

    private static void setRule(String limits) throws Exception {
        call(EtcdMethods.QUOTAS_SET_LIMIT, "rule { " + RULE_OWNER + " " + limits + " }");
    }

    private static void removeRule() throws Exception {
        call(EtcdMethods.QUOTAS_REMOVE_LIMIT, RULE_OWNER);
    }

    private static Message call(EtcdMethods method, String text) throws TextFormat.ParseException {
        Message.Builder request = method.request().newBuilderForType();
        TextFormat.merge(text, request);
        return root.call(method, request.build(), Message.class);
    }
}
