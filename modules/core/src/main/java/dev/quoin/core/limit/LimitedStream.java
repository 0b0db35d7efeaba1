package dev.quoin.core.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
import dev.quoin.core.wire.WireException;
import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stream that a rule can slow down or end, even if the rule is set later. Requests reach the handler in order, each
 * after its turn. The handler's flow control bounds the number that wait.
 *
 * <p>The event loop owns the handler and the waiting requests. It may close the call while the handler's thread sends,
 * because the stage Admit serializes both for every stream that depends on the cluster.
 */
final class LimitedStream extends ForwardedCall implements CallListener, Resumable, WatchAllowance {
    private final EtcdMethods method;
    private final Cost cost;
    private final String user;
    private final ClientLimits limits;
    private final Delays delays;
    private final Consumer<LimitedStream> onEnd;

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
    }

    /** Opens the stream on a handler, or rejects it. Called on the event loop. */
    CallListener open(StreamHandler next) {
        findRules();
        boolean isObserver = method == EtcdMethods.ELECTION_OBSERVE;
        if (Refusal.isBlocked(rules)) {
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

    /** Adopts the current rules, and ends the stream if they block it. Any thread may call this. */
    void applyRules() {
        findRules();
        if (Refusal.isBlocked(rules)) {
            loop().execute(() -> {
                if (handler != null && !hasEnded) {
                    limits.countRejected(rules);
                    abort(Refusal.BLOCKED);
                }
            });
        }
    }

    private synchronized void findRules() {
        if (!hasEnded) {
            addWatches(-watches);
            rules = limits.find(user, remoteAddress());
            addWatches(watches);
        }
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
    public @Nullable String watchRefusal() {
        if (allowsAnotherWatch()) {
            return null;
        }
        limits.countRejected(rules);
        return Refusal.WATCHES.text;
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
        long wait = waiting == null ? reserveTurn(message) : 0;
        if (waiting == null && wait == 0) {
            listener.onMessage(message);
            return;
        }
        Delays.Held held = delays.hold(message);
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

    /** Returns the nanoseconds until a request's turn, or -1 if it has none yet. */
    private long reserveTurn(ByteBuffer message) {
        List<ClientLimit> now = rules;
        boolean isWatch = method == EtcdMethods.WATCH;
        if (now.isEmpty() || cost.equals(Cost.NONE) || isWatch && !createsWatch(message)) {
            return 0;
        }
        long wait = limits.reserve(now, cost.reads(), cost.writes(), delays.patienceNanos(this));
        // The hub will refuse this watch, unless another one ends meanwhile.
        return wait >= 0 && isWatch && !allowsAnotherWatch() ? Math.max(wait, Delays.PENALTY_NANOS) : wait;
    }

    private static boolean createsWatch(ByteBuffer message) {
        try {
            WireReader in = new WireReader().reset(message.duplicate());
            while (in.next()) {
                if (in.field() == WatchRequest.CREATE_REQUEST_FIELD_NUMBER) {
                    return true;
                }
            }
            return false;
        } catch (WireException e) {
            // The handler rejects the request.
            return false;
        }
    }

    /** Delays the first waiting request. A watch stream is never ended for its rate, because it has other watches. */
    private void await(long nanos) {
        if (nanos > 0) {
            delays.after(nanos, this, () -> resume(true));
        } else if (method == EtcdMethods.WATCH) {
            delays.after(Delays.PENALTY_NANOS, this, () -> resume(false));
        } else {
            reject(Refusal.RATE);
        }
    }

    /** Passes on the waiting requests, up to the first one whose turn has not come. */
    private void resume(boolean firstHasTurn) {
        ArrayDeque<Delays.Held> queue = waiting;
        CallListener listener = handler;
        if (queue == null || listener == null || hasEnded) {
            dropWaiting();
            return;
        }
        try {
            for (boolean hasTurn = firstHasTurn; !queue.isEmpty(); hasTurn = false) {
                long wait = hasTurn ? 0 : reserveTurn(queue.getFirst().request());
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

    /** Ends the stream after the penalty. Meanwhile, the handler gets no requests. */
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
