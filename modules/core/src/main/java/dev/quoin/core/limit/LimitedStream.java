package dev.quoin.core.limit;

import com.google.protobuf.Message;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.health.ClientType;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.response.Resumable;
import dev.quoin.core.rpc.ForwardedCall;
import dev.quoin.core.watch.WatchAllowance;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stream that a rule can slow down or end, even if the rule is set later. Requests reach the handler in order, each
 * after its delay. The handler's flow control bounds the number that wait.
 *
 * <p>The event loop owns the handler and the waiting requests. It may close the call while the handler's thread sends,
 * because the stage Admit serializes both for every stream that depends on the cluster.
 */
final class LimitedStream extends ForwardedCall implements CallListener, Resumable, WatchAllowance {
    private final EtcdMethods method;
    private final String user;
    private final Delays delays;
    private final Releases releases;
    private final Set<LimitedStream> all;

    /** Written under the lock. Invariant: each of these rules includes {@link #watches} in its count. */
    private volatile List<ClientLimit> rules = List.of();

    /** This field and the next are written under the lock. */
    private volatile int watches;

    private volatile boolean hasEnded;

    /** Null if the handler must get no further events. */
    private @Nullable CallListener handler;
    /** Null unless a request waits. */
    private @Nullable ArrayDeque<Delays.Held> waiting;

    /** Go's client logs in to reopen a stream, so the refusal of a block waits until the block ends. */
    private volatile Delays.@Nullable Held hold;

    private boolean isHalfClosePending;
    private boolean hasRefusedWatch;

    /** Wraps a call, which is in {@code all} while it is open. */
    LimitedStream(
            Call call, EtcdMethods method, String user, Delays delays, Releases releases, Set<LimitedStream> all) {
        super(call);
        this.method = method;
        this.user = user;
        this.releases = releases;
        this.delays = delays;
        this.all = all;
    }

    /** Opens the stream on a handler, or rejects it. Called on the event loop. */
    CallListener open(StreamHandler next) {
        // Register before reading the rules, so that no change of the rules misses the stream.
        all.add(this);
        findRules();
        boolean isObserver = method == EtcdMethods.ELECTION_OBSERVE;
        boolean reopens = (method == EtcdMethods.WATCH || method == EtcdMethods.LEASE_KEEP_ALIVE) && acceptsRefusal();
        boolean mayHold = reopens && deadlineNanos() == Long.MAX_VALUE && Refusal.isBlocked(rules);
        hold = mayHold ? delays.hold(rules, ByteBuffer.allocate(0)) : null;
        if (hold != null) {
            delays.limits().countRejected(rules);
        } else if (Refusal.isBlocked(rules)) {
            delays.reject(this, rules, Refusal.BLOCKED);
        } else if (isObserver && !allowsAnotherWatch(1)) {
            delays.reject(this, rules, Refusal.WATCHES);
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

    /** Adopts the current rules, and ends the stream if they block it or end its hold. Any thread may call this. */
    void applyRules() {
        findRules();
        loop().execute(() -> {
            if (!hasEnded && Refusal.isBlocked(rules) && handler != null) {
                abort(Refusal.BLOCKED);
            } else if (!hasEnded && !Refusal.isBlocked(rules) && hold != null) {
                fail(StatusCode.UNAVAILABLE, Refusal.BLOCKED.text);
            }
        });
    }

    private synchronized void findRules() {
        if (!hasEnded) {
            rules.forEach(limit -> limit.addWatches(-watches));
            rules = delays.limits().find(user, remoteAddress());
            rules.forEach(limit -> limit.addWatches(watches));
        }
    }

    @Override
    public synchronized void setWatches(int count) {
        if (!hasEnded) {
            rules.forEach(limit -> limit.addWatches(count - watches));
            watches = count;
        }
    }

    @Override
    public @Nullable String watchRefusal(WatchCreateRequest watch) {
        if (allows(watch)) {
            return null;
        }
        delays.limits().countRejected(rules);
        loop().execute(() -> CostedCall.limited(this));
        return Refusal.WATCHES.text;
    }

    /**
     * A watch of one leased key may use twice the limit. A candidate waits for its predecessor with such a watch, and
     * Go's {@code Election.Campaign} abandons its key if the watch fails.
     */
    private boolean allows(WatchCreateRequest watch) {
        return allowsAnotherWatch(1)
                || (allowsAnotherWatch(2)
                        && watch.getRangeEnd().isEmpty()
                        && releases.hasLease(watch.getKey(), watch.getStartRevision()));
    }

    private boolean allowsAnotherWatch(int factor) {
        return rules.stream().allMatch(limit -> limit.allowsAnotherWatch(factor));
    }

    @Override
    public boolean acceptsRefusal() {
        return ClientType.isPersistent(this);
    }

    @Override
    public void onMessage(ByteBuffer message) {
        CallListener listener = handler;
        if (listener == null) {
            return;
        }
        if (waiting == null && tryAdmit(message)) {
            listener.onMessage(message);
            return;
        }
        Delays.Held held = delays.hold(rules, message);
        if (held == null) {
            abort(Refusal.RATE);
        } else {
            waiting = waiting == null ? new ArrayDeque<>() : waiting;
            waiting.add(held);
        }
    }

    /** Returns true if a request may proceed now. Otherwise {@link #resume} runs later. */
    private boolean tryAdmit(ByteBuffer message) {
        List<ClientLimit> now = rules;
        Cost cost = Cost.of(method);
        if (now.isEmpty() || cost == null || cost.equals(Cost.NONE)) {
            return true;
        }
        Message request = Decoding.knownFields(method.request().getParserForType(), message);
        if (request instanceof WatchRequest watch && !watch.hasCreateRequest()) {
            return true;
        }
        long pause = request instanceof WatchRequest watch ? refusalDelay(watch.getCreateRequest()) : 0;
        List<Turns.Charge> charges = Turns.Charge.of(now, cost);
        if (delays.turns().tryPay(charges) && pause == 0) {
            return true;
        }
        // Ending the stream would make the client resume all of its watches, which needs even more turns.
        boolean isPatient = method == EtcdMethods.WATCH && (watches > 0 || acceptsRefusal());
        Consumer<Boolean> outcome = hasTurn -> delays.after(hasTurn ? pause : 0, this, () -> resume(hasTurn));
        delays.await(this, now, charges, request, 0, isPatient, outcome);
        return false;
    }

    /** After a reconnect, a client must learn soon which of its watches it cannot resume. */
    private long refusalDelay(WatchCreateRequest watch) {
        boolean isRefused = acceptsRefusal() && !allows(watch);
        boolean isResumed = hasRefusedWatch && watch.getStartRevision() > 0;
        hasRefusedWatch |= isRefused;
        return isRefused ? Delays.ERROR_DELAY_NANOS / (isResumed ? 50 : 1) : 0;
    }

    /** Passes on the waiting requests, up to the first one that must wait again. */
    private void resume(boolean hasTurn) {
        ArrayDeque<Delays.Held> queue = waiting;
        CallListener listener = handler;
        if (queue == null || listener == null || hasEnded) {
            dropWaiting();
            return;
        }
        if (!hasTurn || Refusal.isBlocked(rules)) {
            abort(hasTurn ? Refusal.BLOCKED : Refusal.RATE);
            return;
        }
        try {
            do {
                listener.onMessage(queue.removeFirst().release());
            } while (!queue.isEmpty() && tryAdmit(queue.getFirst().request()));
            if (queue.isEmpty()) {
                waiting = null;
                if (isHalfClosePending) {
                    listener.onHalfClose();
                }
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

    /** Ends an open stream without the error delay, during which it would still get data. */
    private void abort(Refusal refusal) {
        delays.limits().countRejected(rules);
        CostedCall.limited(this);
        dropWaiting();
        if (!end(() -> refusal.fail(this))) {
            refusal.fail(this);
            onCancel();
        }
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
            Optional.ofNullable(hasEnded ? null : hold).ifPresent(Delays.Held::release);
            setWatches(0);
            hasEnded = true;
        }
        all.remove(this);
    }
}
