package dev.quoin.core.watch;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import dev.quoin.api.host.Agent;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.response.LimitCodes;
import dev.quoin.core.response.Resumable;
import dev.quoin.core.store.KeyRange;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jctools.queues.SpscArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * One watch stream. The event loop records requests and connection events in this object, and then signals the hub. The
 * hub owns all other state. To bound memory, only a few requests are accepted from a client that is not reading its
 * responses. As in etcd, a client that half-closes the stream still receives events.
 */
final class WatchStream implements CallListener, Resumable {
    /** Unknown fields can need 50 times their encoded size on the heap. */
    private static final Parser<WatchRequest> PARSER = DiscardUnknownFieldsParser.wrap(WatchRequest.parser());

    /** The maximum number of queued requests. */
    static final int CREDIT = 16;

    private final Call call;
    private final Consumer<WatchStream> signal;
    private final RequestBudget budget;
    private final StreamPermissions permissions;
    private final StreamPermissions.Reader reader;
    /** Requests stay encoded until they are served, because a parsed request can be several times larger. */
    private final SpscArrayQueue<byte[]> requests = new SpscArrayQueue<>(CREDIT);

    private final AtomicBoolean signalled = new AtomicBoolean();
    private volatile boolean gone;
    private volatile @Nullable Failure failure;

    /** Closes the call, if the member has chosen to end the stream. */
    private volatile @Nullable Runnable closing;
    /** True while a large revision is being sent. No other response may be sent meanwhile. Written by the hub. */
    volatile boolean isReserved;

    /** The watches by ID. The hub owns this field and all following ones. */
    final Map<Long, Watcher> watchers = new HashMap<>();
    /** Watches that wait for the stream to become writable. */
    final ArrayDeque<Watcher> parked = new ArrayDeque<>();

    boolean ended;
    /** The {@linkplain StreamPermissions#version version} of the permissions at which all watches were checked. */
    long authorizedVersion;
    /** The test that all watches have passed, or null if one of them may not have. */
    @Nullable
    Predicate<KeyRange> authorizedBy;
    /** The next check of an external user's token. */
    Agent.@Nullable Timer expiryTimer;
    /** True if the token was {@linkplain StreamTokens.State#REPLACEABLE replaceable} at an earlier create request. */
    boolean hadReplaceableToken;
    /** The number of watches that are not live. */
    int behind;
    /** The number of consecutive checks at which a watch was behind, and the client had read nothing. */
    int idleChecks;

    /** Limits the wait for the end of a large revision before the stream is ended. */
    Agent.@Nullable Timer endTimer;

    /** No live watch has a higher {@link Watcher#horizon} than this. */
    long horizon;
    /** True if the watch with the highest horizon may have ended. */
    boolean horizonStale;
    /** The number of watches that requested progress notifications. */
    int progressWatches;

    Agent.@Nullable Timer progressTimer;
    /**
     * The revision that the hub must have seen before it responds to the pending progress request. The value is -1 if
     * no request is pending.
     */
    long progressWantedAt = -1;
    /** The number of responses to progress requests. */
    long progressResponses;
    /** The revision of the last response to a progress request. */
    long progressRevision;

    /** Set while a watch above a limit has no response; see {@link DeferredWatches}. */
    Agent.@Nullable Timer deferralTimer;
    /** The number of times that this watch has not fit. */
    int deferrals;
    /** That watch, or null if the stream is about to end. */
    @Nullable
    WatchCreateRequest deferred;

    private @Nullable WatchRequest repeated;
    private long nextId;
    private int owed;

    /** The status with which the hub ends a stream. */
    record Failure(StatusCode code, String message) {}

    WatchStream(Call call, RequestBudget budget, StreamPermissions permissions, Consumer<WatchStream> signal) {
        this.permissions = permissions;
        this.authorizedVersion = permissions.version();
        this.reader = permissions.readerOf(call);
        this.budget = budget;
        this.call = call;
        this.signal = signal;
    }

    @Override
    public void onMessage(ByteBuffer message) {
        int size = message.remaining();
        if (failure != null) {
            return;
        }
        if (!budget.take(size, isReserved)) {
            fail(
                    LimitCodes.of(call),
                    EtcdError.REQUEST_TOO_MANY_REQUESTS.text() + ": too many large watch requests are waiting");
            return;
        }
        byte[] request = new byte[size];
        message.get(message.position(), request);
        if (!requests.offer(request)) {
            budget.release(size);
            failure = new Failure(StatusCode.INTERNAL, "received more requests than flow control allows");
        }
        signal();
    }

    @Override
    public void onReady() {
        signal();
    }

    @Override
    public void onCancel() {
        gone = true;
        signal();
    }

    @Override
    public boolean end(Runnable task) {
        if (closing == null) {
            closing = task;
            signal();
        }
        return true;
    }

    /** Returns the task that closes the call on its event loop, or null if the stream continues. */
    @Nullable
    Runnable closing() {
        return closing;
    }

    private void signal() {
        // Always write the flag. The single-producer queue has no full fence, so a read could overtake the request. The
        // hub would then clear the flag and find the queue empty.
        if (!signalled.getAndSet(true)) {
            signal.accept(this);
        }
    }

    /** Grants the client its initial credit, and registers the stream with the hub. */
    void start() {
        call.request(CREDIT);
        signal();
    }

    Call call() {
        return call;
    }

    /** Reports the number of watches to the client's limits. */
    void reportWatches() {
        if (call instanceof WatchAllowance allowance) {
            allowance.setWatches(watchers.size());
        }
    }

    /** Clears the pending signal, so that the next event signals the hub again. */
    void takeSignal() {
        signalled.set(false);
    }

    boolean isGone() {
        return gone;
    }

    /** Makes the hub end the stream with an error. */
    void fail(StatusCode code, String reason) {
        failure = new Failure(code, reason);
        signal();
    }

    /** Returns the reason why the stream failed, or null. */
    @Nullable
    Failure failure() {
        return failure;
    }

    StreamPermissions.Reader reader() {
        return reader;
    }

    /** Returns false from a change of the permissions until {@link Revocations} has checked the stream. */
    boolean isAuthorized() {
        return authorizedVersion == permissions.version();
    }

    boolean canSend() {
        return !ended && !gone && !isReserved && isAuthorized() && call.isReady();
    }

    /** Serves a request again, before all others. Called by the hub. */
    void repeat(WatchRequest request) {
        repeated = request;
        signal();
    }

    /** Returns the next request, or null. A malformed request fails the stream. */
    @Nullable
    WatchRequest nextRequest() {
        WatchRequest again = repeated;
        if (again != null) {
            repeated = null;
            return again;
        }
        byte[] request = requests.poll();
        if (request == null) {
            return null;
        }
        budget.release(request.length);
        owed++;
        try {
            return PARSER.parseFrom(request);
        } catch (InvalidProtocolBufferException e) {
            fail(StatusCode.INTERNAL, "grpc: error unmarshalling request: " + e.getMessage());
            return null;
        }
    }

    /** Frees the queued requests of a stream that has ended. */
    void dropRequests() {
        byte[] request;
        while ((request = requests.poll()) != null) {
            budget.release(request.length);
        }
    }

    /** Grants the client credit for the requests served, provided that the stream is writable. */
    void grant() {
        if (owed > 0 && canSend()) {
            call.request(owed);
            owed = 0;
        }
    }

    /** Returns a watch ID that is unused on this stream. */
    long newId() {
        while (watchers.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    /**
     * Returns true if progress may be reported at a revision. This requires that no watch is behind, and that no watch
     * starts after that revision.
     */
    boolean isInSync(long revision) {
        if (behind > 0) {
            return false;
        }
        if (horizon > revision && horizonStale) {
            horizonStale = false;
            horizon = 0;
            watchers.values().forEach(watcher -> horizon = Math.max(horizon, watcher.horizon()));
        }
        return horizon <= revision;
    }
}
