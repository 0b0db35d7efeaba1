package dev.quoin.ctl.command.record;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.protocol.rpc.TxnRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The cluster that a recording is replayed against. */
final class Target {
    /**
     * The extra seconds added to each lease's TTL, so that the lease does not expire before the replay reaches its
     * recorded revocation.
     */
    private static final long MORE_SECONDS = TimeUnit.DAYS.toSeconds(1);

    private static final long PAUSE_MILLIS = 10;

    private final Client client;
    private final Duration timeout;
    private final LeaseIds leases = new LeaseIds();

    Target(Client client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    long revision() throws RpcException {
        RangeRequest nothing = RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[1]))
                .setCountOnly(true)
                .build();
        return client.call(EtcdMethods.KV_RANGE, nothing, RangeResponse.class, Deadline.in(timeout))
                .getHeader()
                .getRevision();
    }

    HashKVResponse hash(long revision) throws RpcException {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        return client.call(EtcdMethods.MAINTENANCE_HASH_KV, request, HashKVResponse.class, Deadline.in(timeout));
    }

    /** Sends a request, retrying for as long as the target responds with "too many requests". */
    Message send(Message recorded) throws RpcException, InterruptedException {
        Message request = leases.apply(recorded);
        while (true) {
            try {
                return request instanceof LeaseGrantRequest grant ? grant(grant) : call(request);
            } catch (RpcException e) {
                if (!e.is(EtcdError.REQUEST_TOO_MANY_REQUESTS)) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        }
    }

    private Message call(Message request) throws RpcException {
        EtcdMethods method = switch (request) {
            case PutRequest put -> EtcdMethods.KV_PUT;
            case DeleteRangeRequest delete -> EtcdMethods.KV_DELETE_RANGE;
            case TxnRequest txn -> EtcdMethods.KV_TXN;
            case CompactionRequest compaction -> EtcdMethods.KV_COMPACT;
            case LeaseGrantRequest grant -> EtcdMethods.LEASE_GRANT;
            case LeaseRevokeRequest revoke -> EtcdMethods.LEASE_REVOKE;
            default -> throw new IllegalArgumentException("no request: " + request);
        };
        return client.call(method, request, Message.class, Deadline.in(timeout));
    }

    /**
     * Grants a lease with its recorded ID, because that ID is stored with each attached key. If the ID is already in
     * use, the target chooses a new one.
     */
    private Message grant(LeaseGrantRequest recorded) throws RpcException {
        LeaseGrantRequest longer =
                recorded.toBuilder().setTTL(recorded.getTTL() + MORE_SECONDS).build();
        try {
            return call(longer);
        } catch (RpcException e) {
            if (!e.is(EtcdError.LEASE_EXIST)) {
                throw e;
            }
            LeaseGrantResponse other =
                    (LeaseGrantResponse) call(longer.toBuilder().setID(0).build());
            leases.put(recorded.getID(), other.getID());
            return other;
        }
    }

    /** Returns the revision in a response's header. */
    static long revision(Message response) {
        return ((ResponseHeader)
                        response.getField(response.getDescriptorForType().findFieldByName("header")))
                .getRevision();
    }
}
