package dev.quoin.tests.simulated.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Tables;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.LeaseStatus;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the lease responses whose size grows with the data. They must be complete, and not built on the event loop. */
class LargeLeaseResponsesTest {
    private static final long COUNT = 20_000;
    private static final long LEASE_WITH_KEYS = 1;

    private final NodeFixture fixture = new NodeFixture(
            FeatureOptions.DEFAULT, AuditHook.NONE, new NodeFixture.SimulatedHome(LargeLeaseResponsesTest::fill));

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void listsLeasesInExpiryOrderOffEventLoop() throws Exception {
        LeaseLeasesResponse response = LeaseLeasesResponse.parseFrom(
                callOffEventLoop(EtcdMethods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance()));
        List<Long> ids =
                response.getLeasesList().stream().map(LeaseStatus::getID).toList();
        assertThat(ids)
                .isEqualTo(LongStream.range(0, COUNT).mapToObj(i -> COUNT - i).toList());
        assertThat(response.getHeader().getRevision()).isEqualTo(1);
    }

    @Test
    void listsKeysOfLeaseOffEventLoop() throws Exception {
        LeaseTimeToLiveResponse response = LeaseTimeToLiveResponse.parseFrom(callOffEventLoop(
                EtcdMethods.LEASE_TIME_TO_LIVE,
                LeaseTimeToLiveRequest.newBuilder()
                        .setID(LEASE_WITH_KEYS)
                        .setKeys(true)
                        .build()));
        assertThat(response.getGrantedTTL()).isEqualTo(ttl(LEASE_WITH_KEYS));
        assertThat(response.getKeysList())
                .isEqualTo(LongStream.rangeClosed(1, COUNT)
                        .mapToObj(i -> ByteString.copyFrom(Keys.ofLong(i)))
                        .toList());
    }

    private ByteString callOffEventLoop(EtcdMethods method, MessageLite request) {
        // Skip the read barrier. A handler that wrongly does its work on the event loop then responds before handle()
        // returns, which this test detects.
        fixture.log().readSafe(true);
        ApiMethod.Unary unary =
                (ApiMethod.Unary) Objects.requireNonNull(fixture.node.api().method(method.path()));
        RecordedCall call = new RecordedCall(method.path(), fixture::onLoop, Map.of());
        AtomicBoolean endedOnLoop = new AtomicBoolean();
        fixture.onLoop(() -> {
            unary.handler().handle(call, ByteBuffer.wrap(request.toByteArray()));
            endedOnLoop.set(call.isEnded());
        });
        fixture.run("the call has ended", call::isEnded);
        assertThat(endedOnLoop.get()).as("responded on the event loop").isFalse();
        return call.response();
    }

    private static void fill(WriteTxn txn) {
        for (long i = 1; i <= COUNT; i++) {
            byte[] lease = ByteBuffer.allocate(2 * Long.BYTES).putLong(ttl(i)).array();
            txn.put(Tables.LEASE, Keys.ofLong(i), lease);
            byte[] key = ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(LEASE_WITH_KEYS)
                    .putLong(i)
                    .array();
            txn.put(Tables.LEASE_KEY, key, Keys.EMPTY);
        }
    }

    /** Leases with higher IDs expire first. */
    private static long ttl(long id) {
        return 60 * (COUNT + 1 - id);
    }
}
