package dev.quoin.tests.simulated.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.MACSigner;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.storage.ReadView;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.auth.state.AuthRows;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.node.AuthOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.internal.RequestHeader;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import dev.quoin.protocol.rpc.AuthUserDeleteRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthUserListRequest;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which auth changes revoke a JSON Web Token. */
class JwtRevocationTest {
    private static final String REVOKED = EtcdError.AUTH_OLD_REVISION.text();
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

    private NodeFixture member;
    private String root = "";

    @BeforeEach
    void enableAuthentication() throws IOException {
        start(new NodeFixture.SimulatedHome());
        addAdministrator("root");
        asRoot(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
        root = logIn("root");
    }

    @AfterEach
    void close() {
        member.close();
    }

    @Test
    void passwordChangeRevokesTokenForAdministrativeCalls() throws IOException {
        changePassword("root");
        assertThat(listUsers(root)).isEqualTo(REVOKED);
        assertThat(call(root, EtcdMethods.MAINTENANCE_SNAPSHOT, SnapshotRequest.getDefaultInstance())
                        .text())
                .isEqualTo(REVOKED);
        assertThat(listUsers(logIn("root"))).isEmpty();
    }

    @Test
    void deletionRevokesTokenEvenIfNameIsReused() throws IOException {
        addAdministrator("ann");
        String ann = logIn("ann");
        asRoot(
                EtcdMethods.AUTH_USER_DELETE,
                AuthUserDeleteRequest.newBuilder().setName("ann").build());
        assertThat(call(
                                ann,
                                EtcdMethods.LEASE_GRANT,
                                LeaseGrantRequest.newBuilder().setTTL(9).build())
                        .text())
                .isEqualTo(REVOKED);
        addAdministrator("ann");
        assertThat(listUsers(ann)).isEqualTo(REVOKED);
    }

    @Test
    void memberThatLoadsStoredUsersRefusesOnlyRevokedToken() throws IOException {
        addAdministrator("ann");
        String ann = logIn("ann");
        changePassword("ann");
        restartBehind(0);
        assertThat(listUsers(root)).isEmpty();
        assertThat(listUsers(ann)).isEqualTo(REVOKED);
    }

    @Test
    void tokenFromHistoryThatRestoreHasLostIsRevoked() throws IOException {
        addAdministrator("ann");
        String lost = logIn("root");
        restartBehind(2);
        root = logIn("root");
        changePassword("root");

        assertThat(call(lost, EtcdMethods.KV_PUT, PUT).text()).isEqualTo(REVOKED);
        assertThat(listUsers(lost)).isEqualTo(REVOKED);
        assertThat(call(lost, EtcdMethods.MAINTENANCE_SNAPSHOT, SnapshotRequest.getDefaultInstance())
                        .text())
                .isEqualTo(REVOKED);
    }

    @Test
    void freshTokenWorksOnLaggingMember() throws IOException {
        restartBehind(1);
        member.log().holdBarriers();
        Map<String, String> headers = Map.of("token", root);
        RecordedCall put = member.begin(EtcdMethods.KV_PUT, PUT, headers);
        RecordedCall snapshot =
                member.begin(EtcdMethods.MAINTENANCE_SNAPSHOT, SnapshotRequest.getDefaultInstance(), headers);
        member.host.simulation().runFor(Duration.ofMillis(100));
        member.log()
                .apply(InternalRaftRequest.newBuilder()
                        .setHeader(RequestHeader.newBuilder()
                                .setID(1)
                                .setUsername("root")
                                .setAuthRevision(2))
                        .setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName("other")));
        member.log().releaseBarriers();
        member.host.simulation().runFor(Duration.ofSeconds(1));

        assertThat(put.isOk()).isTrue();
        assertThat(snapshot.text()).isEmpty();
    }

    /** Issuers outside the cluster choose a high revision, so that their tokens survive auth changes. */
    @Test
    void externallySignedTokenMayHaveLaterRevision() throws Exception {
        member.log().holdBarriers();
        assertThat(call(signWithoutPasswordId(1000), EtcdMethods.KV_PUT, PUT).text())
                .isEmpty();
    }

    @Test
    void tokenFromEtcdWorksUntilPasswordChange() throws Exception {
        root = signWithoutPasswordId(3);
        addAdministrator("ann");
        asRoot(
                EtcdMethods.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName("other").build());
        grantRole("root", "other");
        changePassword("root");
        assertThat(listUsers(root)).isEqualTo(REVOKED);
    }

    /** A member that still uses simple tokens derives a token from the entry. */
    @Test
    void loginEntryHasRandomPart() throws IOException {
        assertThat(InternalRaftRequest.parseFrom(member.log().commands.getLast())
                        .getAuthenticate()
                        .getSimpleToken())
                .hasSize(16);
    }

    /** Password checks and signatures share their threads, so neither may crowd out the other. */
    @Test
    void everyLoginOfBurstGetsToken() {
        AuthenticateRequest.Builder request = AuthenticateRequest.newBuilder().setName("root");
        request.setPassword("pw");
        List<RecordedCall> logins = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            logins.add(member.begin(EtcdMethods.AUTHENTICATE, request.build()));
        }
        member.run("all logins end", () -> logins.stream().allMatch(RecordedCall::isEnded));
        assertThat(logins).extracting(RecordedCall::text).containsOnly("");
    }

    @Test
    void everyUserOfBurstIsAdded() {
        member.host.simulation().after(Duration.ofSeconds(1), member.host.suspend(role -> role.contains("password")));
        List<RecordedCall> calls = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            calls.add(member.begin(
                    EtcdMethods.AUTH_USER_ADD,
                    AuthUserAddRequest.newBuilder()
                            .setName("u" + i)
                            .setPassword("pw")
                            .build(),
                    Map.of("token", root)));
        }
        member.run("all calls end", () -> calls.stream().allMatch(RecordedCall::isEnded));
        assertThat(calls).extracting(RecordedCall::text).containsOnly("");
    }

    private static byte[] secret() {
        return "k".repeat(32).getBytes(UTF_8);
    }

    private static String signWithoutPasswordId(int revision) throws JOSEException {
        JWSObject token = new JWSObject(
                new JWSHeader(JWSAlgorithm.HS256),
                new Payload(Map.<String, Object>of("username", "root", "revision", revision)));
        token.sign(new MACSigner(secret()));
        return token.serialize();
    }

    /** Replaces the member with one that has the same users, at an auth revision that is lower by a given number. */
    private void restartBehind(int revisions) throws IOException {
        try (NodeFixture before = member;
                ReadView view = before.backend().openView()) {
            start(new NodeFixture.SimulatedHome(txn -> {
                AuthRows.enabled(txn, true);
                AuthRows.revision(txn, AuthRows.revision(view) - revisions);
                AuthRows.forEachUser(view, user -> AuthRows.put(txn, user));
            }));
        }
    }

    private void start(NodeFixture.SimulatedHome home) throws IOException {
        home.host.disk().createDirectories(Path.of("keys"));
        try (DiskFile file = home.host.disk().open(Path.of("keys", "jwt"))) {
            file.write(ByteBuffer.wrap(secret()), 0);
        }
        FeatureOptions usual = FeatureOptions.DEFAULT;
        AuthOptions auth = AuthOptions.of("jwt,sign-method=HS256,priv-key=keys/jwt", Duration.ZERO, 4, 1);
        member = new NodeFixture(
                new FeatureOptions(
                        usual.requests(),
                        usual.leases(),
                        usual.watch(),
                        usual.store(),
                        usual.cluster(),
                        usual.corruption(),
                        usual.compaction(),
                        auth,
                        usual.metering()),
                AuditHook.NONE,
                home);
    }

    private void addAdministrator(String name) {
        asRoot(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder().setName(name).setPassword("pw").build());
        grantRole(name, "root");
    }

    private void grantRole(String user, String role) {
        asRoot(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(role)
                        .build());
    }

    private void changePassword(String name) {
        asRoot(
                EtcdMethods.AUTH_USER_CHANGE_PASSWORD,
                AuthUserChangePasswordRequest.newBuilder()
                        .setName(name)
                        .setPassword("pw")
                        .build());
    }

    private String logIn(String name) throws IOException {
        AuthenticateRequest request =
                AuthenticateRequest.newBuilder().setName(name).setPassword("pw").build();
        return AuthenticateResponse.parseFrom(member.callSuccessfully(EtcdMethods.AUTHENTICATE, request))
                .getToken();
    }

    private String listUsers(String token) {
        return call(token, EtcdMethods.AUTH_USER_LIST, AuthUserListRequest.getDefaultInstance())
                .text();
    }

    private void asRoot(EtcdMethods method, MessageLite request) {
        assertThat(call(root, method, request).text()).isEmpty();
    }

    private RecordedCall call(String token, EtcdMethods method, MessageLite request) {
        return member.call(method, request, Map.of("token", token));
    }
}
