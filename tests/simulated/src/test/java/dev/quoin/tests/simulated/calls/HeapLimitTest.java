package dev.quoin.tests.simulated.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.rpc.RequestOptions;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Tables;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.election.LeaderRequest;
import dev.quoin.protocol.health.HealthCheckRequest;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import dev.quoin.protocol.rpc.AuthUserDeleteRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that long-lived objects are refused before they fill the heap, and accepted again once there is space. */
class HeapLimitTest {
    private static final int BUDGET = 96_000;
    private static final int MAX_LEASES = 1000;

    private int storedLeases;
    private NodeFixture fixture;

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void countsStoredLeasesAndRefusesGrantsUntilOneIsRevoked() {
        storedLeases = MAX_LEASES - 1;
        start();
        assertThat(grant(5001).isOk()).isTrue();
        assertRefused(grant(5002), "leases");
        fixture.callSuccessfully(
                EtcdMethods.LEASE_REVOKE,
                LeaseRevokeRequest.newBuilder().setID(1).build());
        assertThat(grant(5002).isOk()).isTrue();
    }

    @Test
    void refusesUsersUntilSomeAreDeleted() {
        start();
        untilRefused(this::addUser, "users and roles");
        for (int i = 0; i < 5; i++) {
            fixture.callSuccessfully(
                    EtcdMethods.AUTH_USER_DELETE,
                    AuthUserDeleteRequest.newBuilder().setName("user" + i).build());
        }
        assertThat(addUser(0).isOk()).isTrue();
    }

    @Test
    void refusesRoles() {
        start();
        untilRefused(this::addRole, "users and roles");
    }

    @Test
    void refusesOversizedPasswordHash() {
        start();
        addUser(0);
        RecordedCall change = fixture.call(
                EtcdMethods.AUTH_USER_CHANGE_PASSWORD,
                AuthUserChangePasswordRequest.newBuilder()
                        .setName("user0")
                        .setHashedPassword("AAAA".repeat(1000))
                        .build());
        assertThat(change.text()).startsWith("etcdserver: request is too large: the hashed password");
    }

    /** Type 7 is unknown. */
    @ParameterizedTest
    @ValueSource(ints = {0, 7})
    void refusesPermissions(int type) {
        start();
        addRole(0);
        untilRefused(
                i -> fixture.call(
                        EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                        AuthRoleGrantPermissionRequest.newBuilder()
                                .setName("role0")
                                .setPerm(Permission.newBuilder()
                                        .setPermTypeValue(type)
                                        .setKey(ByteString.copyFromUtf8("key" + i)))
                                .build()),
                "users and roles");
    }

    @Test
    void refusesStreamsUntilOneEnds() {
        start();
        List<RecordedCall> open = untilRefused(i -> openStream(), "streams");
        open.getFirst().cancel();
        assertThat(openStream().isEnded()).isFalse();
    }

    @Test
    void refusesAWatchStreamOfGoWithTheCodeAfterWhichItResumes() {
        start();
        untilRefused(i -> openStream(), "streams");

        RecordedCall refused = responded(fixture.begin(
                EtcdMethods.WATCH, WatchRequest.getDefaultInstance(), Map.of("user-agent", "grpc-go/1.83.2")));

        assertThat(refused.status()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(refused.text()).isEqualTo(refusal("streams"));
    }

    @Test
    void refusesWatchesByTheirSizeUntilOneEnds() throws InvalidProtocolBufferException {
        start();
        RecordedCall first = watch(BUDGET / 3);
        assertThat(cancelReason(first)).isEmpty();
        RecordedCall refused = watch(BUDGET / 3);
        assertThat(refused.messages()).isEmpty();
        assertThat(refused.status()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(refused.text()).isEqualTo(refusal("watches"));
        first.cancel();
        assertThat(cancelReason(watch(BUDGET / 3))).isEmpty();
    }

    @Test
    void fullBudgetLeavesSpaceForOtherResources() throws InvalidProtocolBufferException {
        storedLeases = 2 * MAX_LEASES;
        start();
        assertRefused(grant(5001), "leases");
        assertThat(cancelReason(watch(1))).isEmpty();
        assertThat(addUser(0).isOk()).isTrue();
    }

    @Test
    void lockFailsIfItCannotWatchItsPredecessor() {
        storedLeases = MAX_LEASES;
        start();
        untilRefused(i -> openStream(), "streams");
        LockRequest.Builder lock = LockRequest.newBuilder().setName(ByteString.copyFromUtf8("lock"));
        fixture.callSuccessfully(EtcdMethods.LOCK_LOCK, lock.setLease(1).build());
        assertRefused(fixture.call(EtcdMethods.LOCK_LOCK, lock.setLease(2).build()), "streams");
    }

    @Test
    void observerFailsIfItCannotWatchItsElection() {
        storedLeases = MAX_LEASES;
        start();
        untilRefused(i -> openStream(), "streams").getFirst().cancel();
        LeaderRequest election = LeaderRequest.newBuilder()
                .setName(ByteString.copyFromUtf8("election"))
                .build();
        RecordedCall observer = responded(fixture.stream(EtcdMethods.ELECTION_OBSERVE, election));
        assertRefused(observer, "streams");
    }

    @Test
    void observerThatIsCanceledDuringItsReadLeavesNoWatcher() {
        start();
        fixture.log().holdBarriers();
        RecordedCall observer = fixture.stream(EtcdMethods.ELECTION_OBSERVE, LeaderRequest.getDefaultInstance());
        fixture.host.simulation().runFor(Duration.ofMillis(100));
        observer.cancel();
        fixture.host.simulation().runFor(Duration.ofMillis(100));
        fixture.log().releaseBarriers();
        fixture.host.simulation().runFor(Duration.ofSeconds(1));

        double watchers = fixture.host.meters().value("etcd_debugging_mvcc_watcher_total");
        assertThat(watchers).isZero();
    }

    private void start() {
        FeatureOptions usual = FeatureOptions.DEFAULT;
        RequestOptions requests = usual.requests();
        FeatureOptions options = new FeatureOptions(
                new RequestOptions(
                        requests.timeout(),
                        requests.maxBytes(),
                        requests.maxTxnOps(),
                        requests.readerThreads(),
                        requests.heapBytes(),
                        4L * BUDGET,
                        0),
                usual.leases(),
                usual.watch(),
                usual.store(),
                usual.cluster(),
                usual.corruption(),
                usual.compaction());
        fixture = new NodeFixture(options, AuditHook.NONE, new NodeFixture.SimulatedHome(txn -> {
            for (long id = 1; id <= storedLeases; id++) {
                txn.put(
                        Tables.LEASE,
                        Keys.ofLong(id),
                        ByteBuffer.allocate(2 * Long.BYTES).putLong(3600).array());
            }
        }));
    }

    private RecordedCall grant(long id) {
        return fixture.call(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(id).setTTL(3600).build());
    }

    private RecordedCall addUser(int number) {
        return fixture.call(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName("user" + number)
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                        .build());
    }

    private RecordedCall addRole(int number) {
        return fixture.call(
                EtcdMethods.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName("role" + number).build());
    }

    private RecordedCall openStream() {
        return responded(fixture.stream(EtcdMethods.HEALTH_WATCH, HealthCheckRequest.getDefaultInstance()));
    }

    private RecordedCall watch(int keyBytes) {
        return responded(fixture.stream(
                EtcdMethods.WATCH,
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder().setKey(ByteString.copyFrom(new byte[keyBytes])))
                        .build()));
    }

    private RecordedCall responded(RecordedCall call) {
        fixture.run(
                "the stream has a response",
                () -> call.isEnded() || !call.messages().isEmpty());
        return call;
    }

    private static String cancelReason(RecordedCall watch) throws InvalidProtocolBufferException {
        return WatchResponse.parseFrom(watch.messages().getFirst()).getCancelReason();
    }

    /** Repeats a call until it is refused, and returns the calls that were accepted. */
    private static List<RecordedCall> untilRefused(IntFunction<RecordedCall> calls, String resource) {
        List<RecordedCall> accepted = new ArrayList<>();
        RecordedCall call = calls.apply(0);
        while ((call.isOk() || !call.isEnded()) && accepted.size() < MAX_LEASES) {
            accepted.add(call);
            call = calls.apply(accepted.size());
        }
        assertRefused(call, resource);
        assertThat(accepted).isNotEmpty();
        return accepted;
    }

    private static void assertRefused(RecordedCall call, String resource) {
        assertThat(call.status()).isEqualTo(StatusCode.RESOURCE_EXHAUSTED);
        assertThat(call.text()).isEqualTo(refusal(resource));
    }

    private static String refusal(String resource) {
        return "etcdserver: too many requests: the member has no memory for more " + resource + "; raise --memory";
    }
}
