package dev.quoin.core.lease;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.Call;
import dev.quoin.core.peer.LeaderCalls;
import dev.quoin.core.peer.LeaderDispatcher;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.response.CallQueue;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Serves lease renewals and TTL queries. Only the leader tracks lease expiry, so other members forward these requests
 * to the leader. Thread-safe.
 */
public final class LeaseQueries {
    private static final String RENEW = "lease-keep-alive";
    private static final String TIME_TO_LIVE = "lease-time-to-live";

    private final LinearizableReads reads;
    private final LinearizableReads renewals;
    private final Lessor lessor;
    private final Store store;
    private final ResponseHeaders headers;
    private final LeaderDispatcher leader;
    private final LeaseScans scans;

    /**
     * Creates the service.
     *
     * @param renewals the barrier for renewing a lease that this member already knows. Renewals of other leases use
     *     {@code reads}, because this member can tell whether such a lease exists only after it has applied all
     *     committed entries
     */
    public LeaseQueries(
            LinearizableReads reads,
            LinearizableReads renewals,
            Lessor lessor,
            LocalState state,
            LeaderCalls leader,
            CallQueue.Limits limits) {

        this.reads = reads;
        this.renewals = renewals;
        this.lessor = lessor;
        this.store = state.store();
        this.headers = state.headers();
        this.leader = new LeaderDispatcher(leader, lessor::isLeading);
        this.scans = new LeaseScans(state, lessor, limits);
    }

    /** Registers the handlers for requests that followers forward. */
    public void register(PeerHub peers) {
        peers.respond(RENEW, this::renewForPeer);
        peers.respond(TIME_TO_LIVE, this::timeToLiveForPeer);
    }

    private void timeToLiveForPeer(byte[] message, Completion<byte[]> respond) {
        try {
            LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.parseFrom(message);
            Completion<LeaseTimeToLiveResponse> reply = replying(respond, time -> {
                if (request.getKeys() && time.getTTL() >= 0) {
                    scans.replyWithKeys(time, respond);
                } else {
                    respond.done(time.toByteArray());
                }
            });
            asLeader(reads, reply, done -> done.done(localTimeToLive(request.getID())));
        } catch (InvalidProtocolBufferException e) {
            respond.failed(undecodable(e));
        }
    }

    private void renewForPeer(byte[] message, Completion<byte[]> respond) {
        try {
            LeaseKeepAliveRequest request = LeaseKeepAliveRequest.parseFrom(message);
            Completion<LeaseKeepAliveResponse> reply =
                    replying(respond, renewed -> respond.done(renewed.toByteArray()));
            asLeader(barrierFor(request), reply, done -> renewHere(request, done));
        } catch (InvalidProtocolBufferException e) {
            respond.failed(undecodable(e));
        }
    }

    /**
     * Selects the barrier for a renewal. The renewal of a known lease does not wait for the apply thread, because that
     * wait could exceed the lease's TTL. It does wait for a revocation of that lease, which another member may have
     * acknowledged already.
     */
    private LinearizableReads barrierFor(LeaseKeepAliveRequest request) {
        long id = request.getID();
        return !lessor.revocations().mayBePending(id) && lessor.knows(id) ? renewals : reads;
    }

    /** Renews a lease. Runs on the call's event loop. */
    public void renew(Call call, LeaseKeepAliveRequest request, Consumer<byte[]> renewed) {
        long id = request.getID();
        if (!lessor.revocations().contains(id) || isStored(id)) {
            renewAtLeader(call, request, renewed);
            return;
        }
        // A leader that runs etcd or an earlier release renews the lease until it has applied the revocation too. The
        // read barrier shows whether the ID was granted again.
        reads.begin(call, () -> {
            if (isStored(id)) {
                renewAtLeader(call, request, renewed);
            } else {
                renewed.accept(LeaseKeepAliveResponse.newBuilder()
                        .setHeader(headers.message(store.revision()))
                        .setID(id)
                        .build()
                        .toByteArray());
            }
        });
    }

    private boolean isStored(long id) {
        try (StoreView view = store.openView()) {
            return LeaseTable.find(view.backend(), id) != null;
        }
    }

    private void renewAtLeader(Call call, LeaseKeepAliveRequest request, Consumer<byte[]> renewed) {
        // Read the revision before renewing. If it were read afterwards, the response could report a successful renewal
        // at a revision at which the lease is already revoked.
        long revision = store.revision();
        leader.query(
                call,
                new LeaderDispatcher.LeaderRpc<>(RENEW, request::toByteArray, LeaseKeepAliveResponse::parseFrom),
                done -> barrierFor(request).begin(call, () -> stillLeading(here -> renewHere(request, here), done)),
                respond -> renewed.accept(respond.toBuilder()
                        .setHeader(headers.message(revision))
                        .build()
                        .toByteArray()));
    }

    /** Responds with the remaining time of a lease. Runs on the call's event loop. */
    public void timeToLive(Call call, long id) {
        queryTimeToLive(call, id, time -> CallResponses.send(call, time));
    }

    /**
     * Responds with the remaining time and the keys of a lease. Runs on the call's event loop. Only the time comes from
     * the leader. The keys come from a linearizable read of this member's store, so that no large message passes
     * between members.
     *
     * @param permission called after the read barrier, because this member's rules may be stale before it
     */
    public void timeToLiveWithKeys(Call call, long id, Supplier<LeaseScans.Permission> permission) {
        queryTimeToLive(call, id, time -> {
            if (time.getTTL() < 0) {
                CallResponses.send(call, time);
            } else {
                call.loop().execute(() -> reads.begin(call, () -> scans.sendWithKeys(call, time, permission.get())));
            }
        });
    }

    /**
     * Responds with the IDs of all leases, from a linearizable read. Runs on the call's event loop.
     *
     * @param permission called after the read barrier
     */
    public void list(Call call, Supplier<LeaseScans.Permission> permission) {
        reads.begin(call, () -> scans.list(call, permission.get()));
    }

    private void queryTimeToLive(Call call, long id, Consumer<LeaseTimeToLiveResponse> onResult) {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        leader.query(
                call,
                new LeaderDispatcher.LeaderRpc<>(
                        TIME_TO_LIVE, request::toByteArray, LeaseTimeToLiveResponse::parseFrom),
                done -> reads.begin(call, () -> stillLeading(here -> here.done(localTimeToLive(id)), done)),
                respond -> onResult.accept(respond.toBuilder()
                        .setHeader(headers.message(store.revision()))
                        .build()));
    }

    private void renewHere(LeaseKeepAliveRequest request, Completion<? super LeaseKeepAliveResponse> done) {
        lessor.renew(
                request.getID(),
                ttl -> done.done(LeaseKeepAliveResponse.newBuilder()
                        .setID(request.getID())
                        .setTTL(ttl)
                        .build()),
                error -> done.failed(failure(error)));
    }

    private LeaseTimeToLiveResponse localTimeToLive(long id) {
        LeaseTimeToLiveResponse.Builder response =
                LeaseTimeToLiveResponse.newBuilder().setID(id);
        try (StoreView view = store.openView()) {
            LeaseTable.Row row = LeaseTable.find(view.backend(), id);
            long left = row == null ? -1 : lessor.secondsLeft(row.id());
            if (row == null || left < 0) {
                // A TTL of -1 is reported only after the revocation is applied, so a client that sees it finds neither
                // the lease nor its keys.
                return response.setTTL(-1).build();
            }
            response.setTTL(left).setGrantedTTL(row.ttlSeconds());
        }
        return response.build();
    }

    /**
     * Responds as the leader. If this member has not taken over the leases yet, the response waits for the take-over.
     * If a new take-over starts while the response is being computed, the response is computed again. The request fails
     * if this member loses leadership.
     */
    private <T> void stillLeading(LocalHandler<T> here, Completion<T> done) {
        PrimaryLessor primary = lessor.primary();
        if (primary == null) {
            awaitTakeOver(here, done);
            return;
        }
        Completion<T> checked = new Completion<>() {
            @Override
            public void done(T response) {
                if (primary.equals(lessor.primary())) {
                    done.done(response);
                } else {
                    stillLeading(here, done);
                }
            }

            @Override
            public void failed(ClusterException cause) {
                done.failed(cause);
            }
        };
        here.respond(checked);
    }

    private <T> void awaitTakeOver(LocalHandler<T> here, Completion<T> done) {
        Runnable resume = () -> {
            try {
                stillLeading(here, done);
            } catch (StorageException e) {
                done.failed(new ClusterException(Reason.OVERLOADED, "cannot read the lease", e));
            }
        };
        if (!lessor.isLeading()) {
            done.failed(notLeading());
        } else if (!lessor.deferUntilTakeOver(resume)) {
            done.failed(new ClusterException(Reason.OVERLOADED, "too many requests wait for the lease take-over"));
        }
    }

    private <T> void asLeader(LinearizableReads barrier, Completion<T> reply, LocalHandler<T> here) {
        if (!lessor.isLeading()) {
            reply.failed(notLeading());
            return;
        }
        barrier.barrier(Priority.NORMAL, () -> stillLeading(here, reply), error -> reply.failed(failure(error)));
    }

    /** Returns a completion that passes a response to {@code send}, and a failure to the peer. */
    private static <T> Completion<T> replying(Completion<byte[]> respond, Consumer<T> send) {
        return new Completion<>() {
            @Override
            public void done(T response) {
                send.accept(response);
            }

            @Override
            public void failed(ClusterException cause) {
                respond.failed(cause);
            }
        };
    }

    /** Converts a client error to an error for a peer. */
    private static ClusterException failure(EtcdError error) {
        Reason reason = switch (error) {
            case NO_LEADER -> Reason.NO_LEADER;
            case REQUEST_TOO_MANY_REQUESTS -> Reason.OVERLOADED;
            case STOPPED -> Reason.STOPPED;
            case LEADER_CHANGED, TIMEOUT_DUE_TO_LEADER_FAIL -> Reason.LEADER_CHANGED;
            default -> Reason.TIMEOUT;
        };
        return new ClusterException(reason, error.text());
    }

    private static ClusterException undecodable(InvalidProtocolBufferException cause) {
        return new ClusterException(Reason.REJECTED, "not a request about a lease", cause);
    }

    private static ClusterException notLeading() {
        return new ClusterException(Reason.LEADER_CHANGED, "this member does not lead");
    }

    /** Computes a response from this member's own state. */
    private interface LocalHandler<T> {
        void respond(Completion<T> done);
    }
}
