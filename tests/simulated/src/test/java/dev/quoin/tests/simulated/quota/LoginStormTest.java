package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.auth.password.PasswordOptions;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.node.AuthOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the cost of logins and the limits on them, in virtual time. */
class LoginStormTest {
    private static final String WRONG = EtcdError.AUTH_FAILED.text();

    private final NodeFixture fixture = new NodeFixture(withCheapBcrypt(), AuditHook.NONE);
    private ApiCaller operator = new ApiCaller(fixture, "10.0.0.8:4000", Map.of());

    private static FeatureOptions withCheapBcrypt() {
        FeatureOptions options = FeatureOptions.DEFAULT;
        return new FeatureOptions(
                options.requests(),
                options.leases(),
                options.watch(),
                options.store(),
                options.cluster(),
                options.corruption(),
                options.compaction(),
                AuthOptions.of("simple", Duration.ZERO, PasswordOptions.MIN_COST, PasswordOptions.DEFAULT.threads()),
                options.metering());
    }

    @BeforeEach
    void enableAuthentication() throws Exception {
        for (String name : List.of("root", "a", "b")) {
            operator.response(EtcdMethods.AUTH_USER_ADD, "name: '" + name + "' password: 'secret' options {}");
        }
        operator.response(EtcdMethods.AUTH_ROLE_ADD, "name: 'root'");
        operator.response(EtcdMethods.AUTH_USER_GRANT_ROLE, "user: 'root' role: 'root'");
        operator.response(EtcdMethods.AUTH_ENABLE, "");
        operator = operator.logIn("root");
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void stormCostsOneBcryptRunForEachUserAndEachWrongPassword() {
        double before = bcryptRuns();
        List<RecordedCall> right = IntStream.range(0, 500)
                .mapToObj(i -> logIn(i, i % 2 == 0 ? "a" : "b", "secret"))
                .toList();
        awaitAll(right);
        List<RecordedCall> wrong = List.of(logIn(1, "a", "x"), logIn(1, "a", "x"), logIn(1, "nobody", "secret"));
        awaitAll(wrong);

        assertThat(right).allMatch(RecordedCall::isOk);
        assertThat(wrong).extracting(RecordedCall::text).containsOnly(WRONG);
        assertThat(bcryptRuns() - before).isEqualTo(2 + 3);
    }

    @Test
    @Tag("full")
    void loginsAreSlowAgainBeforeTheyCanUseUpTheTokens() {
        double before = bcryptRuns();
        for (int batch = 0; batch < 100; batch++) {
            awaitAll(IntStream.range(0, 500)
                    .mapToObj(i -> logIn(i, "a", "secret"))
                    .toList());
        }
        assertThat(bcryptRuns() - before).isOne();

        awaitAll(List.of(logIn(1, "a", "secret"), logIn(2, "a", "secret")));

        assertThat(bcryptRuns() - before).isEqualTo(3);

        awaitAll(List.of(logIn(1, "b", "secret"), logIn(2, "b", "secret")));
        assertThat(bcryptRuns() - before).as("with one for another user").isEqualTo(4);

        fixture.host.simulation().runFor(Duration.ofMinutes(6));
        awaitAll(List.of(logIn(1, "a", "secret"), logIn(2, "a", "secret")));
        assertThat(bcryptRuns() - before)
                .as("with one after the tokens have expired")
                .isEqualTo(5);
    }

    @Test
    void rememberedPasswordStopsWorkingWithAChangeOrDeletion() {
        awaitAll(List.of(logIn(1, "a", "secret"), logIn(1, "b", "secret")));
        operator.response(EtcdMethods.AUTH_USER_CHANGE_PASSWORD, "name: 'a' password: 'new'");
        operator.response(EtcdMethods.AUTH_USER_DELETE, "name: 'b'");

        List<RecordedCall> logins = List.of(logIn(1, "a", "secret"), logIn(1, "b", "secret"), logIn(1, "a", "new"));
        awaitAll(logins);

        assertThat(logins).extracting(RecordedCall::text).containsExactly(WRONG, WRONG, "");
    }

    @Test
    void onlyTheRateOfAnAddressSlowsLogins() {
        operator.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { user: 'a' block: true max_writes_per_second: 1 }");
        assertThat(loginsIn2Seconds()).isEqualTo(50);

        operator.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.7' max_writes_per_second: 2 }");
        assertThat(loginsIn2Seconds()).isBetween(4L, 6L);
    }

    private long loginsIn2Seconds() {
        List<RecordedCall> logins =
                IntStream.range(0, 50).mapToObj(i -> logIn(i, "a", "secret")).toList();
        fixture.host.simulation().runFor(Duration.ofSeconds(2));
        return logins.stream().filter(RecordedCall::isOk).count();
    }

    /** The flood comes from the operator's address, and has either another name or other connections. */
    @ParameterizedTest
    @CsvSource({"max_writes_per_second: 1, a, 3000", "max_writes_per_second: 1, root, 50", "block: true, root, 1"})
    void rootLogsInFromALimitedAddressDuringAFlood(String limit, String user, int connections) {
        operator.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.7' " + limit + " }");
        for (int i = 0; i < 3000; i++) {
            logIn(i % connections, user, "guess" + i);
            fixture.host.simulation().runFor(Duration.ofNanos(1000));
        }

        RecordedCall root = logIn(9999, "root", "secret");
        awaitAll(List.of(root));

        assertThat(root.text()).isEmpty();
    }

    @Test
    void rootLogsInWhileManyConnectionsRepeatAWrongPasswordOfRoot() {
        awaitAll(List.of(logIn(0, "root", "outdated")));
        operator.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.7' max_writes_per_second: 1 }");
        IntStream.range(0, 500).forEach(port -> logIn(port, "root", "outdated"));

        RecordedCall root = logIn(9999, "root", "secret");
        awaitAll(List.of(root));

        assertThat(root.text()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"max_writes_per_second: 1, wrong", "max_writes_per_second: 1, secret", "block: true, secret"})
    void rootNeedsNoTurnWithTheRightPassword(String limit, String floodPassword) {
        operator.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.7' " + limit + " }");
        IntStream.range(0, 200).forEach(port -> logIn(port, "root", floodPassword));

        RecordedCall root = logIn(9999, "root", "secret");
        fixture.host.simulation().runFor(Duration.ofSeconds(2));

        assertThat(root.isOk()).isTrue();
    }

    @Test
    void wrongPasswordsOfRootTakeTurns() {
        operator.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.7' max_writes_per_second: 1 }");
        List<RecordedCall> logins = IntStream.range(0, 20)
                .mapToObj(i -> logIn(i, "root", "guess" + i))
                .toList();

        fixture.host.simulation().runFor(Duration.ofMillis(9500));
        assertThat(logins.stream().filter(RecordedCall::isEnded)).hasSize(10);

        awaitAll(logins);
        assertThat(logins).extracting(RecordedCall::text).containsOnly(WRONG);
    }

    @ParameterizedTest
    @CsvSource({"max_writes_per_second: 1, 20", "block: true, 160"})
    void loginsWaitForTheirTurnsInsteadOfFailing(String limit, int count) {
        operator.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.7' " + limit + " }");
        List<RecordedCall> logins =
                IntStream.range(0, count).mapToObj(i -> logIn(i, "a", "secret")).toList();

        awaitAll(logins);

        assertThat(logins).allMatch(RecordedCall::isOk);
    }

    /** Go's client replaces an error that has one of etcd's texts, and then ignores its code. */
    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.7", "10.0.0.9"})
    void goClientCanRepeatALoginThatCouldNotWait(String limitedAddress) {
        operator.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '" + limitedAddress + "' block: true }");
        ApiCaller client = new ApiCaller(fixture, "10.0.0.7:1", Map.of()).asGoClient();
        // The large passwords fill the memory of the rule, or else that of the login handler.
        List<RecordedCall> logins =
                client.begin(100, EtcdMethods.AUTHENTICATE, "name: 'a' password: '" + "p".repeat(1 << 20) + "'");

        awaitAll(logins);

        assertThat(logins.stream().filter(login -> !login.text().equals(WRONG)))
                .isNotEmpty()
                .allMatch(login -> login.status() == StatusCode.UNAVAILABLE
                        && login.text().startsWith(EtcdError.REQUEST_TOO_MANY_REQUESTS.text() + ": "));
    }

    private RecordedCall logIn(int port, String user, String password) {
        return new ApiCaller(fixture, "10.0.0.7:" + port, Map.of())
                .begin(EtcdMethods.AUTHENTICATE, "name: '" + user + "' password: '" + password + "'");
    }

    private void awaitAll(List<RecordedCall> calls) {
        fixture.run("the logins end", () -> calls.stream().allMatch(RecordedCall::isEnded));
    }

    private double bcryptRuns() {
        return fixture.host.meters().value("quoin_auth_bcrypt_checks_total");
    }
}
