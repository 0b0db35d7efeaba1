package dev.quoin.core.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.quota.ClientLimits;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Resumable;
import dev.quoin.core.rpc.ForwardedCall;
import dev.quoin.core.watch.WatchAllowance;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stream that a rule can slow down or end, even if the rule is set later. Requests reach the handler in order, each
 * after its delay. The handler's flow control bounds the number that wait.
 *
 * <p>After a reconnect, etcd's Go client resumes its watches one at a time, each from a revision. If each one waited,
 * the last would get no events for minutes, while the client's leases are renewed. A new stream therefore delays only
 * its first watch and the watches without a revision. A client that loops on one stream slows down after
 * {@link #RESUMPTION_NANOS} at the latest, and one that opens new streams slows down at once.
 *
 * <p>A block must not fail the watch with which a candidate waits for its predecessor (see {@link Releases}). It
 * therefore ends a watch stream once, with a status after which clients resume, and then refuses the other watches.
 *
 * <p>The event loop owns the handler and the waiting requests. It may close the call while the handler's thread sends,
 * because the stage Admit serializes both for every stream that depends on the cluster.
 */
final class LimitedStream extends ForwardedCall implements CallListener, Resumable, WatchAllowance {
    private static final long RESUMPTION_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** Bounds the retries of a blocked client on a new stream, without holding up the watch of a lock for long. */
    private static final long BLOCKED_RESUMPTION_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final EtcdMethods method;
    private final Cost cost;
    private final String user;
    private final ClientLimits limits;
    private final Delays delays;
    private final Consumer<LimitedStream> onEnd;
    private final long resumptionEnd;

    /** Written under the lock. Invariant: each of these rules includes {@link #watches} in its count. */
    private volatile List<ClientLimit> rules = List.of();

    @GuardedBy("this")
    private int watches;

    /** Written under the lock. */
    private volatile boolean hasEnded;

    /** Null if the handler must get no further events. */
    private @Nullable CallListener handler;
    /** Null unless a request waits. */
    private @Nullable ArrayDeque<Delays.Held> waiting;

    private boolean isHalfClosePending;
    private boolean hasChargedWatch;

    /**
     * Wraps a call.
     *
     * @param cost the cost of each request
     * @param onEnd called when the stream ends for any reason
     */
    LimitedStream(
            Call call,
            EtcdMethods method,
            Cost cost,
            String user,
            ClientLimits limits,
            Delays delays,
            Consumer<LimitedStream> onEnd) {
        super(call);
        this.method = method;
        this.cost = cost;
        this.user = user;
        this.limits = limits;
        this.delays = delays;
        this.onEnd = onEnd;
        this.resumptionEnd = delays.nanoTime() + RESUMPTION_NANOS;
    }

    /** Opens the stream on a handler, or rejects it. Called on the event loop. */
    CallListener open(StreamHandler next) {
        findRules();
        boolean isObserver = method == EtcdMethods.ELECTION_OBSERVE;
        if (method != EtcdMethods.WATCH && Refusal.isBlocked(rules)) {
            reject(Refusal.BLOCKED);
        } else if (isObserver && !allowsAnotherWatch()) {
            reject(Refusal.WATCHES);
        } else {
            setWatches(isObserver ? 1 : 0);
            try {
                handler = next.open(this);
            } catch (RuntimeException e) {
                release();
                throw e;
            }
        }
        return this;
    }

    /** Adopts the current rules, and ends the stream if they newly block it. Any thread may call this. */
    void applyRules() {
        if (findRules()) {
            loop().execute(() -> {
                if (handler != null && !hasEnded) {
                    limits.countRejected(rules);
                    endBlocked();
                }
            });
        }
    }

    private void endBlocked() {
        if (method != EtcdMethods.WATCH) {
            abort(Refusal.BLOCKED);
            return;
        }
        Runnable closing = () -> fail(StatusCode.UNAVAILABLE, Refusal.BLOCKED.text);
        if (!end(closing)) {
            closing.run();
            onCancel();
        }
    }

    /** Returns true if the rules block the stream, and the previous ones did not. */
    private synchronized boolean findRules() {
        boolean wasBlocked = Refusal.isBlocked(rules);
        if (!hasEnded) {
            addWatches(-watches);
            rules = limits.find(user, remoteAddress());
            addWatches(watches);
        }
        return !wasBlocked && Refusal.isBlocked(rules);
    }

    @Override
    public synchronized void setWatches(int count) {
        if (!hasEnded) {
            addWatches(count - watches);
            watches = count;
        }
    }

    private void addWatches(int count) {
        for (ClientLimit limit : rules) {
            limit.addWatches(count);
        }
    }

    @Override
    public @Nullable String watchRefusal(WatchCreateRequest watch) {
        if (allows(watch)) {
            return null;
        }
        limits.countRejected(rules);
        return Refusal.isBlocked(rules) ? Refusal.BLOCKED.text : Refusal.WATCHES.text;
    }

    private boolean allows(WatchCreateRequest watch) {
        return (allowsAnotherWatch() && !Refusal.isBlocked(rules)) || Releases.watchesPredecessor(watch);
    }

    private boolean allowsAnotherWatch() {
        for (ClientLimit limit : rules) {
            if (!limit.allowsAnotherWatch()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void onMessage(ByteBuffer message) {
        CallListener listener = handler;
        if (listener == null) {
            return;
        }
        long wait = waiting == null ? reserve(message) : 0;
        if (waiting == null && wait == 0) {
            listener.onMessage(message);
            return;
        }
        Delays.Held held = delays.hold(rules, message);
        if (held == null) {
            reject(Refusal.RATE);
        } else if (waiting != null) {
            waiting.add(held);
        } else {
            waiting = new ArrayDeque<>(List.of(held));
            limits.countDelayed(rules);
            await(wait);
        }
    }

    /** Charges a request to the rates, and returns its delay in nanoseconds, or -1 if it must try again later. */
    private long reserve(ByteBuffer message) {
        List<ClientLimit> now = rules;
        if (now.isEmpty() || cost.equals(Cost.NONE)) {
            return 0;
        }
        if (method != EtcdMethods.WATCH) {
            return limits.reserve(now, cost.reads(), cost.writes(), delays.maxWaitNanos(this));
        }
        WatchCreateRequest watch = createRequest(message);
        return watch == null ? 0 : reserveWatch(now, watch);
    }

    private long reserveWatch(List<ClientLimit> now, WatchCreateRequest watch) {
        boolean mayBeResumed = watch.getStartRevision() > 0 && delays.nanoTime() - resumptionEnd < 0;
        if (Refusal.isBlocked(now)) {
            boolean isPrompt = mayBeResumed && hasChargedWatch;
            hasChargedWatch = true;
            return isPrompt ? BLOCKED_RESUMPTION_NANOS : Delays.ERROR_DELAY_NANOS;
        }
        if (mayBeResumed && hasChargedWatch) {
            return 0;
        }
        hasChargedWatch = true;
        long maxWait = delays.maxWaitNanos(this);
        long wait = limits.reserve(now, cost.reads(), cost.writes(), maxWait);
        if (wait < 0 && mayBeResumed) {
            wait = maxWait;
        }
        if (wait >= 0 && !allows(watch)) {
            // The hub will refuse this watch, unless another one ends meanwhile.
            wait = Math.max(wait, Delays.ERROR_DELAY_NANOS);
        }
        return wait;
    }

    private static @Nullable WatchCreateRequest createRequest(ByteBuffer message) {
        try {
            WatchRequest request = WatchRequest.parseFrom(message.duplicate());
            return request.hasCreateRequest() ? request.getCreateRequest() : null;
        } catch (InvalidProtocolBufferException e) {
            // The handler rejects the request.
            return null;
        }
    }

    /** Delays the first waiting request. A watch stream is never ended for its rate, because it has other watches. */
    private void await(long nanos) {
        if (nanos > 0) {
            delays.after(nanos, this, () -> resume(true));
        } else if (method == EtcdMethods.WATCH) {
            delays.after(Delays.ERROR_DELAY_NANOS, this, () -> resume(false));
        } else {
            reject(Refusal.RATE);
        }
    }

    /** Passes on the waiting requests, up to the first one that must wait longer. */
    private void resume(boolean isFirstDue) {
        ArrayDeque<Delays.Held> queue = waiting;
        CallListener listener = handler;
        if (queue == null || listener == null || hasEnded) {
            dropWaiting();
            return;
        }
        try {
            for (boolean isDue = isFirstDue; !queue.isEmpty(); isDue = false) {
                long wait = isDue ? 0 : reserve(queue.getFirst().request());
                if (wait != 0) {
                    await(wait);
                    return;
                }
                listener.onMessage(queue.removeFirst().release());
            }
            waiting = null;
            if (isHalfClosePending) {
                listener.onHalfClose();
            }
        } catch (RuntimeException e) {
            // The transport is not the caller, so it cannot end the stream.
            CallResponses.fail(this, e);
            onCancel();
        }
    }

    private void dropWaiting() {
        if (waiting != null) {
            waiting.forEach(Delays.Held::release);
            waiting = null;
        }
    }

    /** Ends the stream after the error delay. Meanwhile, the handler gets no requests. */
    private void reject(Refusal refusal) {
        CallListener listener = handler;
        handler = null;
        dropWaiting();
        delays.reject(this, rules, () -> {
            handler = listener;
            abort(refusal);
        });
    }

    private void abort(Refusal refusal) {
        refusal.fail(this);
        onCancel();
    }

    @Override
    public void onHalfClose() {
        isHalfClosePending = waiting != null;
        if (handler != null && !isHalfClosePending) {
            handler.onHalfClose();
        }
    }

    @Override
    public void onReady() {
        if (handler != null) {
            handler.onReady();
        }
    }

    @Override
    public void onCancel() {
        CallListener listener = handler;
        handler = null;
        dropWaiting();
        release();
        if (listener != null) {
            listener.onCancel();
        }
    }

    @Override
    public boolean end(Runnable closing) {
        return Resumable.end(handler, () -> {
            release();
            closing.run();
        });
    }

    @Override
    public void close(StatusCode code, String message) {
        release();
        super.close(code, message);
    }

    private void release() {
        synchronized (this) {
            setWatches(0);
            hasEnded = true;
        }
        onEnd.accept(this);
    }
}
