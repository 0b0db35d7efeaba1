package dev.quoin.tests.simulated.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.internal.RequestHeader;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a lagging member authorizes lease reads by the rules that it has after the read barrier. */
@ParameterizedClass
@EnumSource(names = {"LEASE_LEASES", "LEASE_TIME_TO_LIVE"})
class LeaseReadPermissionsTest {
    private static final long LEASE = 7;

    private final NodeFixture member = new NodeFixture();
    private final EtcdMethods method;

    LeaseReadPermissionsTest(EtcdMethods method) {
        this.method = method;
    }

    @BeforeEach
    void addLeaseAndRoot() {
        member.callSuccessfully(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(100).build());
        member.callSuccessfully(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .setLease(LEASE)
                        .build());
        member.callSuccessfully(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName("root")
                        .setPassword("pw")
                        .build());
        member.callSuccessfully(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
    }

    @AfterEach
    void close() {
        member.close();
    }

    @Test
    void refusesAnonymousCallerAfterAuthEnable() {
        assertThat(readWhileBehind(Map.of(), byRoot().setAuthEnable(AuthEnableRequest.getDefaultInstance())))
                .isEqualTo(EtcdError.USER_EMPTY.text());
    }

    @Test
    void refusesRevokedToken() throws IOException {
        AuthUserChangePasswordRequest.Builder change =
                AuthUserChangePasswordRequest.newBuilder().setName("root").setHashedPassword("b3RoZXI=");
        assertThat(readWhileBehind(logIn(), byRoot().setAuthUserChangePassword(change)))
                .isEqualTo(EtcdError.INVALID_AUTH_TOKEN.text());
    }

    @Test
    void acceptsTokenAfterUnrelatedChange() throws IOException {
        assertThat(readWhileBehind(
                        logIn(),
                        byRoot().setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName("other"))))
                .isEmpty();
    }

    private static InternalRaftRequest.Builder byRoot() {
        return InternalRaftRequest.newBuilder()
                .setHeader(
                        RequestHeader.newBuilder().setID(1).setUsername("root").setAuthRevision(3));
    }

    private Map<String, String> logIn() throws IOException {
        member.callSuccessfully(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
        ByteString response = member.callSuccessfully(
                EtcdMethods.AUTHENTICATE,
                AuthenticateRequest.newBuilder()
                        .setName("root")
                        .setPassword("pw")
                        .build());
        return Map.of("token", AuthenticateResponse.parseFrom(response).getToken());
    }

    /** Returns the error of a read that arrives before the member has applied an entry. */
    private String readWhileBehind(Map<String, String> headers, InternalRaftRequest.Builder missed) {
        MessageLite request = method == EtcdMethods.LEASE_LEASES
                ? LeaseLeasesRequest.getDefaultInstance()
                : LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build();
        member.log().holdBarriers();
        RecordedCall call = member.begin(method, request, headers);
        member.host.simulation().runFor(Duration.ofMillis(100));
        member.log().apply(missed);
        member.log().releaseBarriers();
        member.run("the read ends", call::isEnded);
        return call.text();
    }
}
