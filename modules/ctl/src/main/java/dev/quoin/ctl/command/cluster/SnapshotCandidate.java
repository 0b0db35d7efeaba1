package dev.quoin.ctl.command.cluster;

import com.google.protobuf.ByteString;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member that has responded, and that could send a snapshot.
 *
 * @param client the connection on which the member was checked. Behind a load balancer, another connection could reach
 *     another member
 * @param doubt the reason why the member may lack acknowledged writes, or null if it has them all
 * @param mayRecover true if that reason can pass by itself, as an election does
 */
record SnapshotCandidate(
        String endpoint,
        Client client,
        StatusResponse status,
        @Nullable String doubt,
        boolean mayRecover) {
    /** Makes a Quoin learner serve a linearizable read. */
    private static final Map<String, String> ON_LEARNER = Map.of("quoin-read-barrier", "true");

    private static final RangeRequest BARRIER = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("health"))
            .setCountOnly(true)
            .build();

    /**
     * Checks a member with a linearizable read. Its status is no evidence, because an isolated member names a leader
     * until its election timeout. Any user who may take a snapshot may also read every key.
     *
     * @throws RpcException if the member does not respond, or rejects the user
     */
    static SnapshotCandidate check(Run run, String endpoint, Client client) throws RpcException {
        StatusResponse before = status(run, client);
        long revision;
        try {
            revision = client.call(EtcdMethods.KV_RANGE, BARRIER, RangeResponse.class, run.freshLimit(), ON_LEARNER)
                    .getHeader()
                    .getRevision();
        } catch (RpcException e) {
            if (e.is(EtcdError.NOT_SUPPORTED_FOR_LEARNER)) {
                String doubt = "is a learner that cannot confirm its data, so name a voting member";
                return new SnapshotCandidate(endpoint, client, before, doubt, false);
            }
            if (e.is(EtcdError.PERMISSION_DENIED) || e.is(EtcdError.USER_EMPTY)) {
                throw e;
            }
            String doubt = "cannot confirm its data with a majority (" + e.text() + ")";
            return new SnapshotCandidate(endpoint, client, before, doubt, true);
        }
        // A member that lags may have passed the read to the leader.
        StatusResponse after = status(run, client);
        long own = after.getHeader().getRevision();
        String doubt = own < revision ? "is at revision " + own + " of " + revision : null;
        return new SnapshotCandidate(endpoint, client, after, doubt, true);
    }

    private static StatusResponse status(Run run, Client client) throws RpcException {
        return client.call(
                EtcdMethods.MAINTENANCE_STATUS,
                StatusRequest.getDefaultInstance(),
                StatusResponse.class,
                run.freshLimit());
    }

    /** Every member lists the alarms of all members, so only its other errors are its own. */
    boolean isHealthy() {
        return status.getErrorsList().stream().allMatch(error -> error.contains("alarm:"));
    }

    /** An alarm without a member ID means that the corrupt member is unknown. */
    boolean isCorruptBy(String error) {
        String id = error.replaceFirst("(?s)^(?:memberID:\\s*(\\d+))?.*", "$1");
        return error.contains("CORRUPT")
                && (id.isEmpty()
                        || id.equals("0")
                        || id.equals(Long.toUnsignedString(status.getHeader().getMemberId())));
    }

    SnapshotCandidate asCorrupt() {
        return new SnapshotCandidate(endpoint, client, status, "has a CORRUPT alarm", false);
    }
}
