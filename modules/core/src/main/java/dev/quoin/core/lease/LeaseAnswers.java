package dev.quoin.core.lease;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.Call;
import dev.quoin.core.answer.ResponseHeaders;
import dev.quoin.core.peer.LeaderCalls;
import dev.quoin.core.peer.OnLeader;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.store.LeaseKeys;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import java.util.function.Consumer;

/**
 * What only the leader knows of leases, their time: answers on the leader, and asks it elsewhere. Safe for use by any
 * thread.
 */
public final class LeaseAnswers {
    private static final String RENEW = "lease-keep-alive";
    private static final String TIME_TO_LIVE = "lease-time-to-live";

    private final LinearizableReads reads;
    private final LinearizableReads renewals;
    private final Lessor lessor;
    private final Store store;
    private final ResponseHeaders headers;
    private final OnLeader leader;

    /**
     * @param renewals are for leases that this member knows; of others it can only say whether they are once all is
     *     applied
     */
    public LeaseAnswers(
            LinearizableReads reads, LinearizableReads renewals, Lessor lessor, LocalState state, LeaderCalls leader) {

        this.reads = reads;
        this.renewals = renewals;
        this.lessor = lessor;
        this.store = state.store();
        this.headers = state.headers();
        this.leader = new OnLeader(leader, lessor::isLeading);
    }

    /** Answers members that do not lead. */
    public void register(PeerHub peers) {
        peers.answer(RENEW, this::renewForPeer);
        peers.answer(
                TIME_TO_LIVE,
                (request, answer) -> asLeader(
                        reads, answer, done -> done.done(lookHere(LeaseTimeToLiveRequest.parseFrom(request)))));
    }

    private void renewForPeer(byte[] message, Completion<byte[]> answer) {
        try {
            LeaseKeepAliveRequest request = LeaseKeepAliveRequest.parseFrom(message);
            asLeader(barrierFor(request), answer, done -> renewHere(request, done));
        } catch (InvalidProtocolBufferException e) {
            answer.failed(new ClusterException(Reason.REJECTED, "not a request about a lease", e));
        }
    }

    /** The renewal of a known lease does not wait for the apply thread, which may be busy for longer than the TTL. */
    private LinearizableReads barrierFor(LeaseKeepAliveRequest request) {
        return lessor.knows(request.getID()) ? renewals : reads;
    }

    /** Begins a lease's time anew; on the call's loop. */
    public void renew(Call call, LeaseKeepAliveRequest request, Consumer<byte[]> renewed) {
        // The revision is taken before: a lease that a later revision ended must not seem renewed after it.
        long revision = store.revision();
        leader.ask(
                call,
                new OnLeader.Question<>(RENEW, request::toByteArray, LeaseKeepAliveResponse::parseFrom),
                done -> barrierFor(request).begin(call, () -> stillLeading(here -> renewHere(request, here), done)),
                answer -> renewed.accept(answer.toBuilder()
                        .setHeader(headers.message(revision))
                        .build()
                        .toByteArray()));
    }

    /** What is left of a lease, and which keys hang on it; on the call's loop. */
    public void timeToLive(Call call, LeaseTimeToLiveRequest request, Consumer<LeaseTimeToLiveResponse> looked) {
        leader.ask(
                call,
                new OnLeader.Question<>(TIME_TO_LIVE, request::toByteArray, LeaseTimeToLiveResponse::parseFrom),
                done -> reads.begin(call, () -> stillLeading(here -> here.done(lookHere(request)), done)),
                answer -> looked.accept(answer.toBuilder()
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

    private LeaseTimeToLiveResponse lookHere(LeaseTimeToLiveRequest request) {
        LeaseTimeToLiveResponse.Builder response =
                LeaseTimeToLiveResponse.newBuilder().setID(request.getID());
        try (StoreView view = store.openView()) {
            LeaseTable.Row row = LeaseTable.find(view.backend(), request.getID());
            long left = row == null ? -1 : lessor.secondsLeft(row.id());
            if (row == null || left < 0) {
                // Told only once the revocation is applied: who hears it finds neither the lease nor its keys.
                return response.setTTL(-1).build();
            }
            response.setTTL(left).setGrantedTTL(row.ttlSeconds());
            if (request.getKeys()) {
                LeaseKeys.of(view.backend(), row.id()).forEach(key -> response.addKeys(ByteString.copyFrom(key)));
            }
        }
        return response.build();
    }

    /**
     * Responds as the leader. Waits if the leases are not taken over yet, starts again if they were taken over again
     * meanwhile, and fails if leadership is lost.
     */
    private <T> void stillLeading(Here<T> here, Completion<T> done) {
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
        try {
            here.answer(checked);
        } catch (InvalidProtocolBufferException e) {
            done.failed(new ClusterException(Reason.REJECTED, "not a request about a lease", e));
        }
    }

    private <T> void awaitTakeOver(Here<T> here, Completion<T> done) {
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

    private void asLeader(LinearizableReads barrier, Completion<byte[]> answer, Here<MessageLite> here) {
        if (!lessor.isLeading()) {
            answer.failed(notLeading());
            return;
        }
        barrier.barrier(
                Priority.NORMAL, () -> stillLeading(here, encoding(answer)), error -> answer.failed(failure(error)));
    }

    /** Takes a message for another member, to which it goes as bytes. */
    private static Completion<MessageLite> encoding(Completion<byte[]> answer) {
        return new Completion<>() {
            @Override
            public void done(MessageLite response) {
                answer.done(response.toByteArray());
            }

            @Override
            public void failed(ClusterException cause) {
                answer.failed(cause);
            }
        };
    }

    /** Turns an error for clients into one for members. */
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

    private static ClusterException notLeading() {
        return new ClusterException(Reason.LEADER_CHANGED, "this member does not lead");
    }

    /** An answer from this member's own state. */
    private interface Here<T> {
        void answer(Completion<T> done) throws InvalidProtocolBufferException;
    }
}
