package dev.quoin.core.lease;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.Call;
import dev.quoin.core.answer.CallResponses;
import dev.quoin.core.answer.ResponseHeaders;
import dev.quoin.core.peer.LeaderCalls;
import dev.quoin.core.peer.LeaderDispatcher;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import java.util.function.Consumer;

/** Serves lease renewals and TTL queries. Only the leader times leases, so other members forward to it. Thread-safe. */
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
     * @param renewals the barrier for renewing leases that this member knows; other leases use {@code reads}, because
     *     their existence is certain only after all committed entries are applied
     */
    public LeaseQueries(
            LinearizableReads reads, LinearizableReads renewals, Lessor lessor, LocalState state, LeaderCalls leader) {

        this.reads = reads;
        this.renewals = renewals;
        this.lessor = lessor;
        this.store = state.store();
        this.headers = state.headers();
        this.leader = new LeaderDispatcher(leader, lessor::isLeading);
        this.scans = new LeaseScans(state, lessor);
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

    /** Selects a renewal's barrier. A known lease does not wait for the apply thread, as that may exceed its TTL. */
    private LinearizableReads barrierFor(LeaseKeepAliveRequest request) {
        return lessor.knows(request.getID()) ? renewals : reads;
    }

    /** Renews a lease. Runs on the call's event loop. */
    public void renew(Call call, LeaseKeepAliveRequest request, Consumer<byte[]> renewed) {
        // Read the revision first, so that a lease never appears renewed at a revision after its revocation.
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
     * the leader. The keys are a linearizable read of this member's store, so no large message passes between members.
     */
    public void timeToLiveWithKeys(Call call, long id, LeaseScans.Permission permission) {
        queryTimeToLive(call, id, time -> {
            if (time.getTTL() < 0) {
                CallResponses.send(call, time);
            } else {
                call.loop().execute(() -> reads.begin(call, () -> scans.sendWithKeys(call, time, permission)));
            }
        });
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
                // Reported only after the revocation is applied, so the client finds neither the lease nor its keys.
                return response.setTTL(-1).build();
            }
            response.setTTL(left).setGrantedTTL(row.ttlSeconds());
        }
        return response.build();
    }

    /**
     * Responds as the leader. Waits if the leases are not taken over yet, starts again if they were taken over again
     * meanwhile, and fails if leadership is lost.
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
