package dev.quoin.tests.simulated.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalAuthenticateRequest;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.internal.RequestHeader;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.MemberPromoteRequest;
import dev.quoin.protocol.rpc.MemberUpdateRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests calls to a member that has not applied the latest auth entries yet. */
class LaggingAuthTest {
    private static final MessageLite COMPACTION =
            CompactionRequest.newBuilder().setRevision(1).build();
    private final NodeFixture member = new NodeFixture();

    @BeforeEach
    void addRoot() {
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
    void compactionNeedsCredentialsAfterMissedEnable() {
        assertThat(callBefore(this::enable, EtcdMethods.KV_COMPACT, COMPACTION, Map.of()))
                .isEqualTo(EtcdError.USER_EMPTY.text());
    }

    @Test
    void membershipChangeNeedsCredentialsAfterMissedEnable() {
        MessageLite update = MemberUpdateRequest.newBuilder()
                .setID(NodeFixture.IDENTITY.memberId())
                .addPeerURLs("http://other:2380")
                .build();
        assertThat(callBefore(this::enable, EtcdMethods.MEMBER_UPDATE, update, Map.of()))
                .isEqualTo(EtcdError.USER_EMPTY.text());
    }

    @Test
    void promotionNeedsCredentialsAfterMissedEnable() {
        assertThat(callBefore(
                        this::enable, EtcdMethods.MEMBER_PROMOTE, MemberPromoteRequest.getDefaultInstance(), Map.of()))
                .isEqualTo(EtcdError.USER_EMPTY.text());
    }

    @Test
    void administrativeCallFailsAfterMissedRevocation() {
        enable();
        String token = nextToken();
        logIn();
        Runnable revoke = () -> member.log()
                .apply(command()
                        .setAuthUserChangePassword(AuthUserChangePasswordRequest.newBuilder()
                                .setName("root")
                                .setHashedPassword("AAAA")));

        assertThat(callBefore(revoke, EtcdMethods.KV_COMPACT, COMPACTION, Map.of("token", token)))
                .isEqualTo(EtcdError.INVALID_AUTH_TOKEN.text());
    }

    /** The apply thread may apply the login between any two steps of a call. Each step looks the token up. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void freshTokenWorksWheneverItsLoginIsApplied(int step) {
        enable();
        String token = nextToken();
        Map<String, String> headers = new AbstractMap<>() {
            private int lookups;

            @Override
            public String get(Object name) {
                if (name.equals("token") && ++lookups == step) {
                    logIn();
                }
                return super.get(name);
            }

            @Override
            public Set<Map.Entry<String, String>> entrySet() {
                return Map.of("token", token).entrySet();
            }
        };

        assertThat(member.call(
                                EtcdMethods.KV_RANGE,
                                RangeRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8("k"))
                                        .build(),
                                headers)
                        .text())
                .isEmpty();
    }

    /** A restored cluster has a new log, which may never reach the index of an earlier login. */
    @Test
    void tokenOfLostLoginIsRefusedAsSoonAsTheBarrierHasPassed() {
        enable();
        long began = member.host.clock().nanoTime();
        MessageLite range =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

        assertThat(callBefore(() -> {}, EtcdMethods.KV_RANGE, range, Map.of("token", "secret.1000000")))
                .isEqualTo(EtcdError.INVALID_AUTH_TOKEN.text());
        assertThat(Duration.ofNanos(member.host.clock().nanoTime() - began))
                .as("virtual time")
                .isLessThan(Duration.ofSeconds(1));
    }

    private String callBefore(
            Runnable missedEntry, EtcdMethods method, MessageLite request, Map<String, String> headers) {
        member.log().holdBarriers();
        member.loop().schedule(1_000_000, () -> {
            missedEntry.run();
            member.log().releaseBarriers();
        });
        return member.call(method, request, headers).text();
    }

    private void enable() {
        member.log().apply(command().setAuthEnable(AuthEnableRequest.getDefaultInstance()));
    }

    private String nextToken() {
        return "secret." + member.backend().appliedIndex();
    }

    private void logIn() {
        member.log()
                .apply(command()
                        .setAuthenticate(InternalAuthenticateRequest.newBuilder()
                                .setName("root")
                                .setSimpleToken("secret")));
    }

    private static InternalRaftRequest.Builder command() {
        return InternalRaftRequest.newBuilder()
                .setHeader(
                        RequestHeader.newBuilder().setID(1).setUsername("root").setAuthRevision(3));
    }
}
