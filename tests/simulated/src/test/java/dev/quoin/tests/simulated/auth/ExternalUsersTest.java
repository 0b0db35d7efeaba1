package dev.quoin.tests.simulated.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.PasswordCheck;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TokenCheck;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.pipeline.RequestPipeline;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.rpc.ForwardedCall;
import dev.quoin.node.AuthOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.election.LeaderRequest;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.internal.RequestHeader;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleDeleteRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import dev.quoin.protocol.rpc.AuthUserDeleteRequest;
import dev.quoin.protocol.rpc.AuthUserGetRequest;
import dev.quoin.protocol.rpc.AuthUserGetResponse;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthUserListRequest;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests users whose passwords and tokens a provider checks. */
class ExternalUsersTest {
    private static final Identity ANN = new Identity("dir:ann", Identity.TOKEN, Set.of("dir:dev", "dir:other"));
    private static final String INVALID = EtcdError.INVALID_AUTH_TOKEN.text();
    private static final String DENIED = EtcdError.PERMISSION_DENIED.text();
    private static final String BLOCKED = DENIED + ": the token is valid, but there is no user \"quoin-roles-blocked\"";
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();

    private final List<String> checked = new ArrayList<>();
    private final List<String> audited = new ArrayList<>();
    private CompletableFuture<Identity> result = CompletableFuture.completedFuture(ANN);
    private Identity identified = Identity.anonymous();
    private NodeFixture member;
    private String root = "";

    private final class Directory implements Authenticator {
        @Override
        public Optional<TlsMaterial> tls(Listener listener) {
            return Optional.empty();
        }

        @Override
        public Identity identify(Credentials credentials) {
            return identified;
        }

        @Override
        public Optional<PasswordCheck> passwordCheck() {
            return Optional.of((_, password, _) -> check(password));
        }

        @Override
        public Optional<TokenCheck> tokenCheck() {
            return Optional.of((token, _) -> check(token));
        }

        private CompletableFuture<Identity> check(String secret) {
            checked.add(secret);
            return result;
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void start() throws IOException {
        startWith("simple");
    }

    private void restartWith(String tokens) throws IOException {
        member.close();
        startWith(tokens.equals("jwt") ? "jwt,sign-method=HS256,priv-key=keys/jwt,ttl=30s" : tokens);
    }

    private void startWith(String tokens) throws IOException {
        NodeFixture.SimulatedHome home = new NodeFixture.SimulatedHome();
        home.host.disk().createDirectories(Path.of("keys"));
        try (DiskFile file = home.host.disk().open(Path.of("keys", "jwt"))) {
            file.write(ByteBuffer.wrap("k".repeat(32).getBytes(UTF_8)), 0);
        }
        home.providers = new Directory();
        FeatureOptions usual = FeatureOptions.DEFAULT;
        member = new NodeFixture(
                new FeatureOptions(
                        usual.requests(),
                        usual.leases(),
                        usual.watch(),
                        usual.store(),
                        usual.cluster(),
                        usual.corruption(),
                        usual.compaction(),
                        AuthOptions.of(tokens, Duration.ofSeconds(30), 4, 1),
                        usual.metering()),
                record -> audited.add(record.caller().username()),
                home);
        addUser("root");
        asRoot(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        addRole();
        asRoot(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
        root = logIn("root");
    }

    @AfterEach
    void close() {
        member.close();
    }

    @Test
    void groupGrantsOnlyItsRole() throws IOException {
        String token = logIn("ann");
        assertThat(put(token)).isEmpty();
        assertThat(audited).endsWith("dir:ann");
        assertThat(call(
                                token,
                                EtcdMethods.KV_PUT,
                                PUT.toBuilder().setKey(KEY.concat(KEY)).build())
                        .text())
                .isEqualTo(DENIED);
        assertThat(call(token, EtcdMethods.AUTH_USER_LIST, AuthUserListRequest.getDefaultInstance())
                        .text())
                .isEqualTo(DENIED);
    }

    /** etcd and earlier releases know only the entry's user name and the stored users. */
    @Test
    void logNamesStoredUserAndHoldsNoSecret() throws IOException {
        String token = logIn("ann");
        assertThat(new String(member.log().commands.getLast(), UTF_8)).doesNotContain(token, "password");
        put(token);
        String account = lastEntry().getHeader().getUsername();
        ByteString stored = asRoot(
                EtcdMethods.AUTH_USER_GET,
                AuthUserGetRequest.newBuilder().setName(account).build());
        assertThat(AuthUserGetResponse.parseFrom(stored).getRolesList()).containsExactly("dir:dev");
    }

    @Test
    void roleChangesAndLocalAccountApplyToExistingSession() throws IOException {
        String token = logIn("ann");
        assertThat(put(token)).isEmpty();
        asRoot(
                EtcdMethods.AUTH_ROLE_DELETE,
                AuthRoleDeleteRequest.newBuilder().setRole("dir:dev").build());
        assertThat(put(token)).startsWith(DENIED).contains("dir:ann");
        addRole();
        assertThat(put(token)).isEmpty();
        addUser("dir:ann");
        assertThat(put(token)).isEqualTo(BLOCKED);
    }

    @Test
    void neitherUseNorReplayExtendsAccess() throws IOException {
        String token = logIn("ann");
        InternalRaftRequest login = lastEntry();
        assertThat(put("opaque")).isEmpty();
        result = CompletableFuture.completedFuture(Identity.anonymous());
        runFor(20);
        assertThat(List.of(put(token), put("opaque"))).containsOnly("");
        member.log()
                .apply(login.toBuilder().setHeader(RequestHeader.newBuilder().setID(1)));
        runFor(11);
        assertThat(List.of(put(token), put("opaque"))).containsOnly(INVALID);
    }

    @ParameterizedTest
    @CsvSource({"simple,ann,false", "simple,ann,true", "simple,root,true", "jwt,root,true"})
    void streamThatOutlivesItsTokenEndsOnceAndResumesAfterLogin(String tokens, String user, boolean isGo)
            throws IOException {
        restartWith(tokens);
        String token = logIn(user);
        put(token);
        RecordedCall stream = watch(token, isGo, 0);
        addWatch(stream, 1000);
        for (int i = 0; i < 3; i++) {
            asRoot(EtcdMethods.KV_PUT, PUT.toBuilder().setKey(KEY.concat(KEY)).build());
        }
        asRoot(
                EtcdMethods.KV_COMPACT,
                CompactionRequest.newBuilder().setRevision(5).build());
        runFor(31);
        addWatch(stream, 0);
        assertThat(stream.status()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(stream.messages())
                .as("two creations, and no progress for the future watch")
                .hasSize(3);

        root = logIn("root");
        long missed = revisionAfterPut();
        long next = lastResponse(stream).getHeader().getRevision() + 1;
        assertThat(lastResponse(watch(logIn(user), isGo, next)).getEventsList())
                .extracting(event -> event.getKv().getModRevision())
                .containsExactly(missed);

        RecordedCall withOldToken = watch(token, isGo, next);
        addWatch(withOldToken, next);
        assertThat(withOldToken.isEnded()).isFalse();
        assertThat(lastResponse(withOldToken).getCancelReason()).contains(INVALID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"simple", "jwt"})
    void localUserOfOtherLibraryKeepsExistingWatches(String tokens) throws IOException {
        restartWith(tokens);
        RecordedCall stream = watch(root, false, 0);
        runFor(31);
        addWatch(stream, 0);
        assertThat(lastResponse(stream).getCancelReason()).contains(INVALID);
        assertThat(stream.isEnded()).isFalse();
    }

    @Test
    void administratorOutdatesJwtButRoleAccountDoesNot() throws IOException {
        restartWith("jwt");
        RecordedCall stream = watch(root, true, 0);
        assertThat(put(logIn("ann"))).isEmpty();
        long revision = lastEntry().getHeader().getAuthRevision();
        assertThat(put(root)).isEmpty();
        assertThat(lastEntry().getHeader().getAuthRevision()).isEqualTo(revision);
        member.run("the watch gets both puts", () -> events(stream) == 2);
        addWatch(stream, 0);
        assertThat(lastResponse(stream).getWatchId()).isOne();

        addUser("bob");
        asRoot(EtcdMethods.AUTH_USER_ADD, roleAccount(0));
        assertThat(put(root)).isEqualTo(EtcdError.AUTH_OLD_REVISION.text());
        addWatch(stream, 0);
        assertThat(lastResponse(stream).getCancelReason()).contains(EtcdError.AUTH_OLD_REVISION.text());
        assertThat(stream.isEnded()).isFalse();
    }

    @Test
    void expiredTokenSendsNoUnrequestedProgress() {
        RecordedCall stream = watch(root, true, 0);
        runFor(31);
        addWatch(stream, 0);
        assertThat(stream.status()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(stream.messages()).as("only the create response").hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"simple", "jwt"})
    void burstOfRoleAccountsFailsNoLogin(String tokens) throws IOException {
        restartWith(tokens);
        member.log().applyEvery(Duration.ofMillis(10));
        RecordedCall login = member.begin(EtcdMethods.AUTHENTICATE, login("root", "password"));
        for (int i = 0; i < 100; i++) {
            applyAsRoot(InternalRaftRequest.newBuilder().setAuthUserAdd(roleAccount(i)));
            member.host.simulation().runFor(Duration.ofMillis(5));
        }
        assertThat(put(AuthenticateResponse.parseFrom(login.response()).getToken()))
                .isEmpty();
    }

    @Test
    void passwordChangeDuringLoginFailsIt() {
        int entries = member.log().commands.size();
        member.log().applyEvery(Duration.ofMillis(10));
        RecordedCall login = member.begin(EtcdMethods.AUTHENTICATE, login("root", "password"));
        member.run("the password is checked", () -> member.log().commands.size() > entries);
        applyAsRoot(InternalRaftRequest.newBuilder()
                .setAuthUserChangePassword(AuthUserChangePasswordRequest.newBuilder()
                        .setName("root")
                        .setHashedPassword("b3RoZXI=")));
        member.run("the login ends", login::isEnded);
        assertThat(login.text()).isEqualTo(EtcdError.AUTH_FAILED.text());
    }

    @Test
    void laggingMemberWaitsForSession() throws IOException {
        String token = logIn("ann");
        InternalRaftRequest login = lastEntry();
        member.close();
        start();
        member.log().holdBarriers();
        RecordedCall put = member.begin(EtcdMethods.KV_PUT, PUT, Map.of("token", token));
        runFor(1);
        member.log()
                .apply(login.toBuilder().setHeader(RequestHeader.newBuilder().setID(1)));
        member.log().releaseBarriers();
        member.run("the put ends", put::isEnded);
        assertThat(put.text()).isEmpty();
    }

    @Test
    void localAndEmptyCredentialsNeverReachProvider() {
        for (AuthenticateRequest login : List.of(login("root", "wrong"), login("ann", ""))) {
            assertThat(member.call(EtcdMethods.AUTHENTICATE, login).text()).isEqualTo(EtcdError.AUTH_FAILED.text());
        }
        runFor(60);
        assertThat(put(root)).isEqualTo(INVALID);
        assertThat(checked).isEmpty();
    }

    @Test
    void burstSharesOneCheckAndDelaysNoLocalUser() throws IOException {
        result = new CompletableFuture<>();
        List<RecordedCall> calls = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            calls.add(member.begin(EtcdMethods.KV_PUT, PUT, Map.of("token", "opaque")));
        }
        assertThat(put(logIn("root"))).isEmpty();
        assertThat(calls).noneMatch(RecordedCall::isEnded);
        result.complete(ANN);
        member.run("all calls end", () -> calls.stream().allMatch(RecordedCall::isEnded));
        assertThat(calls).extracting(RecordedCall::text).containsOnly("");
        assertThat(checked).containsExactly("opaque");
    }

    @Test
    void failedCheckIsUnavailableAndNotCached() {
        result = CompletableFuture.failedFuture(new IOException("down"));
        assertThat(member.call(EtcdMethods.AUTHENTICATE, login("ann", "x")).status())
                .isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(put("opaque")).isEqualTo("auth: down");
        result = CompletableFuture.completedFuture(ANN);
        assertThat(put("opaque")).isEmpty();
    }

    @Test
    void identifiesTokenAgainAfterRefusal() {
        result = CompletableFuture.completedFuture(Identity.anonymous());
        identified = ANN;
        assertThat(put("signed")).isEmpty();
        identified = Identity.anonymous();
        assertThat(put("signed")).isEqualTo(INVALID);
    }

    @Test
    void leaderBlocksUserWhomRelayingMemberStillAdmits() throws IOException {
        put(logIn("ann"));
        Identity sent = new Identity(lastEntry().getHeader().getUsername(), "on behalf of dir:ann");
        assertThat(relayedPut(sent)).isEmpty();
        addUser("dir:ann");
        assertThat(relayedPut(sent)).isEqualTo(BLOCKED);
    }

    @Test
    void leaderResolvesRelayedSession() throws Exception {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(logIn("ann").getBytes(UTF_8));
        String digest = HexFormat.of().formatHex(hash, 0, 16);
        assertThat(relayedPut(new Identity("", "session " + digest))).isEmpty();
        assertThat(relayedPut(new Identity("", "session unknown"))).isEqualTo(INVALID);
        assertThat(put("quoin-session-" + digest)).isEqualTo(INVALID);
    }

    @Test
    void stalledMemberSendsStreamWithUnknownSessionElsewhere() {
        member.log().trouble = "the disk hangs";
        member.log().lead(0);
        member.log().holdBarriers();
        runFor(1);
        RecordedCall stream = call("quoin-session-new", EtcdMethods.WATCH, WatchRequest.getDefaultInstance());
        assertThat(stream.status()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(stream.wasUnprocessed()).isTrue();
    }

    @Test
    void streamWithUnknownSessionLearnsThatThereIsNoLeader() {
        member.log().trouble = "the disk hangs";
        member.log().lead(0);
        RecordedCall stream = member.begin(
                EtcdMethods.WATCH,
                WatchRequest.getDefaultInstance(),
                Map.of("token", "quoin-session-new", "hasleader", "true"));
        member.run("the refusal", stream::isEnded);
        assertThat(stream.text()).isEqualTo("etcdserver: no leader");
    }

    @Test
    void openStreamLosesWithdrawnGroup() throws IOException {
        result = CompletableFuture.completedFuture(Identity.anonymous());
        identified = ANN;
        RecordedCall stream = watch("signed", false, 0);
        addWatch(stream, 0);
        identified = new Identity(ANN.name(), Identity.TOKEN, Set.of("dir:other"));
        addWatch(stream, 0);
        assertThat(stream.status()).isEqualTo(StatusCode.UNAVAILABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"simple", "jwt"})
    void newRoleAccountFailsNoWriteInFlight(String tokens) throws IOException {
        restartWith(tokens);
        String token = logIn("ann");
        long revision = revisionAfterPut();
        member.log().applyEvery(Duration.ofMillis(10));
        RecordedCall first = member.begin(EtcdMethods.KV_PUT, PUT, Map.of("token", token));
        List<RecordedCall> calls = new ArrayList<>(List.of(first));
        for (int i = 0; i < 20; i++) {
            calls.add(member.begin(EtcdMethods.KV_PUT, PUT, Map.of("token", root)));
            member.host.simulation().runFor(Duration.ofMillis(5));
        }
        member.run("all calls end", () -> calls.stream().allMatch(RecordedCall::isEnded));
        assertThat(calls).extracting(RecordedCall::text).containsOnly("");
        assertThat(revisionAfterPut()).isEqualTo(revision + calls.size() + 1);
    }

    @Test
    void limitsRoleAccountsUntilOneIsDeleted() {
        for (int i = 0; i < 1000; i++) {
            asRoot(EtcdMethods.AUTH_USER_ADD, roleAccount(i));
        }
        assertThat(put("opaque")).contains("too many role accounts");
        asRoot(
                EtcdMethods.AUTH_USER_DELETE,
                AuthUserDeleteRequest.newBuilder().setName("quoin-roles-0").build());
        assertThat(put("opaque")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1000})
    void largeTokenResultsEvictNoPasswordSession(int count) throws IOException {
        String token = logIn("ann");
        Set<String> groups = new HashSet<>(ANN.groups());
        for (int i = 0; i < count; i++) {
            groups.add("g".repeat((3 << 20) / count) + i);
        }
        result = CompletableFuture.completedFuture(new Identity("dir:bob", Identity.TOKEN, groups));
        assertThat(List.of(put("opaque"), put(token))).containsOnly("");
    }

    @Test
    void accountWithoutRolesBlocksLeasesExceptForIdentifiedUserWithoutGroups() throws IOException {
        LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setTTL(60).build();
        String token = logIn("ann");
        addUser("dir:ann");
        assertThat(call(token, EtcdMethods.LEASE_GRANT, grant).text()).isEqualTo(BLOCKED);
        result = CompletableFuture.completedFuture(Identity.anonymous());
        identified = new Identity(ANN.name(), Identity.TOKEN);
        assertThat(call("signed", EtcdMethods.LEASE_GRANT, grant).text()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitingLockOutlivesSessionUnlessUserIsBlocked(boolean blocked) throws IOException {
        Permission.Builder locks = Permission.newBuilder()
                .setKey(ByteString.copyFromUtf8("k/"))
                .setRangeEnd(ByteString.copyFromUtf8("k0"))
                .setPermType(Permission.Type.READWRITE);
        asRoot(
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("dir:dev")
                        .setPerm(locks)
                        .build());
        asRoot(EtcdMethods.LOCK_LOCK, lockWithNewLease(1));
        RecordedCall waiter = member.begin(EtcdMethods.LOCK_LOCK, lockWithNewLease(2), Map.of("token", logIn("ann")));
        runFor(31);
        assertThat(waiter.isEnded()).isFalse();
        root = logIn("root");
        if (blocked) {
            addUser("dir:ann");
        }
        LeaseRevokeRequest revoke = LeaseRevokeRequest.newBuilder().setID(1).build();
        asRoot(EtcdMethods.LEASE_REVOKE, revoke);
        member.run("the lock call ends", waiter::isEnded);
        assertThat(waiter.isOk()).as(waiter.text()).isEqualTo(!blocked);
    }

    /** The leader changes either before or after the periodic check has noticed the expiry. */
    @ParameterizedTest
    @ValueSource(ints = {26, 40})
    void observerMustLogInAgainAfterSessionEnds(int seconds) throws IOException {
        asRoot(
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("dir:dev")
                        .setPerm(Permission.newBuilder()
                                .setKey(ByteString.copyFromUtf8("k/"))
                                .setRangeEnd(ByteString.copyFromUtf8("k0")))
                        .build());
        asRoot(EtcdMethods.LOCK_LOCK, lockWithNewLease(1));
        String token = logIn("ann");
        runFor(5);
        LeaderRequest election = LeaderRequest.newBuilder().setName(KEY).build();
        put(token);
        RecordedCall observer = member.begin(EtcdMethods.ELECTION_OBSERVE, election, Map.of("token", token));
        runFor(seconds);
        root = logIn("root");
        asRoot(
                EtcdMethods.LEASE_REVOKE,
                LeaseRevokeRequest.newBuilder().setID(1).build());
        member.run("the stream ends", observer::isEnded);
        assertThat(observer.messages()).hasSize(1);
        assertThat(observer.status()).isEqualTo(StatusCode.UNAVAILABLE);
    }

    @Test
    void isolatedMemberSendsUnknownSessionAway() {
        member.log().isolated = true;
        member.log().lead(0);
        member.log().holdBarriers();
        runFor(1);
        Map<String, String> headers = Map.of("token", "quoin-session-new", "hasleader", "true");
        RecordedCall put = member.call(EtcdMethods.KV_PUT, PUT, headers);
        assertThat(put.wasSentAway()).isTrue();
        assertThat(put.text()).isEqualTo(EtcdError.NO_LEADER.text());
    }

    @Test
    void openStreamMustAuthenticateAgainAfterRoleAccountIsDeleted() throws IOException {
        String token = logIn("ann");
        put(token);
        String account = lastEntry().getHeader().getUsername();
        RecordedCall stream = watch(token, false, 0);
        asRoot(
                EtcdMethods.AUTH_USER_DELETE,
                AuthUserDeleteRequest.newBuilder().setName(account).build());
        addWatch(stream, 0);
        assertThat(stream.status()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(put(token)).isEmpty();
    }

    private RecordedCall watch(String token, boolean isGo, long start) {
        Map<String, String> headers =
                isGo ? Map.of("token", token, "client-api-version", "3.7") : Map.of("token", token);
        RecordedCall stream = member.begin(EtcdMethods.WATCH, create(start), headers);
        runFor(1);
        return stream;
    }

    /** Counts events, because one response may hold several revisions. */
    private static int events(RecordedCall stream) {
        return stream.messages().stream()
                .mapToInt(message ->
                        Decoding.parse(() -> WatchResponse.parseFrom(message)).getEventsCount())
                .sum();
    }

    private void addWatch(RecordedCall stream, long start) {
        member.onLoop(
                () -> stream.listener().onMessage(ByteBuffer.wrap(create(start).toByteArray())));
        runFor(1);
    }

    private static WatchRequest create(long start) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(start))
                .build();
    }

    private static WatchResponse lastResponse(RecordedCall stream) throws IOException {
        return WatchResponse.parseFrom(stream.messages().getLast());
    }

    private static AuthUserAddRequest roleAccount(int number) {
        return AuthUserAddRequest.newBuilder()
                .setName("quoin-roles-" + number)
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                .build();
    }

    private void applyAsRoot(InternalRaftRequest.Builder entry) {
        member.log()
                .apply(entry.setHeader(
                        RequestHeader.newBuilder().setID(1).setUsername("root").setAuthRevision(1)));
    }

    private long revisionAfterPut() throws IOException {
        PutResponse response = PutResponse.parseFrom(asRoot(EtcdMethods.KV_PUT, PUT));
        return response.getHeader().getRevision();
    }

    private LockRequest lockWithNewLease(long id) {
        asRoot(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(id).setTTL(600).build());
        return LockRequest.newBuilder().setName(KEY).setLease(id).build();
    }

    private String relayedPut(Identity sent) {
        String path = EtcdMethods.KV_PUT.path();
        RecordedCall call = new RecordedCall(path, member::onLoop, Map.of("token", "relayed"));
        Call relayed = new ForwardedCall(call) {
            @Override
            public Identity identity() {
                return sent;
            }
        };
        ApiHandler api = ((RequestPipeline) member.node.api()).forRelayedCalls();
        ApiMethod.Unary put = (ApiMethod.Unary) Objects.requireNonNull(api.method(path));
        member.onLoop(() -> put.handler().handle(relayed, ByteBuffer.wrap(PUT.toByteArray())));
        member.run("the put ends", call::isEnded);
        return call.text();
    }

    private void runFor(int seconds) {
        member.host.simulation().runFor(Duration.ofSeconds(seconds));
    }

    private InternalRaftRequest lastEntry() throws IOException {
        return InternalRaftRequest.parseFrom(member.log().commands.getLast());
    }

    private void addUser(String name) {
        asRoot(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setPassword("password")
                        .build());
    }

    private void addRole() {
        asRoot(
                EtcdMethods.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName("dir:dev").build());
        asRoot(
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("dir:dev")
                        .setPerm(Permission.newBuilder().setKey(KEY).setPermType(Permission.Type.READWRITE))
                        .build());
    }

    private static AuthenticateRequest login(String name, String password) {
        return AuthenticateRequest.newBuilder()
                .setName(name)
                .setPassword(password)
                .build();
    }

    private String logIn(String name) throws IOException {
        return AuthenticateResponse.parseFrom(
                        member.callSuccessfully(EtcdMethods.AUTHENTICATE, login(name, "password")))
                .getToken();
    }

    private String put(String token) {
        return call(token, EtcdMethods.KV_PUT, PUT).text();
    }

    private ByteString asRoot(EtcdMethods method, MessageLite request) {
        return call(root, method, request).response();
    }

    private RecordedCall call(String token, EtcdMethods method, MessageLite request) {
        return member.call(method, request, Map.of("token", token));
    }
}
