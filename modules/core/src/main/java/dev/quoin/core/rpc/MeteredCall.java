package dev.quoin.core.rpc;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.CallObserver;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.cost.Expense;
import dev.quoin.core.cost.Measure;
import dev.quoin.core.cost.RequestShape;
import dev.quoin.core.cost.ResponseFacts;
import dev.quoin.core.cost.Tally;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A unary call that is counted when it ends, and logged when it was slow. It is its own {@link Expense}, so that the
 * cost table needs no further object for a call.
 */
final class MeteredCall extends ForwardedCall implements Expense {
    /** etcd warns about a request that takes this long. */
    private static final long SLOW_NANOS = 100_000_000;

    private final ApiMeters meters;
    private final MethodMeter meter;
    private final byte[] key;
    private final int prefixLength;
    private final boolean puts;
    private final boolean deletes;
    private final int txnWrites;
    private final int txnReads;
    private final int requestBytes;
    private final @Nullable CallObserver observer;
    private final long begun;
    private @Nullable String user;
    private int responseBytes;
    private long examinedKeys;
    private long deletedKeys;
    private long deleteRevision;
    private long nanos;
    private boolean isRelayed;
    private boolean isLimited;
    private StatusCode outcome = StatusCode.OK;
    private String error = "";
    private boolean ended;

    MeteredCall(
            Call call,
            ApiMeters meters,
            MethodMeter meter,
            RequestShape shape,
            int requestBytes,
            @Nullable CallObserver observer) {
        super(call);
        this.observer = observer;
        this.meters = meters;
        this.meter = meter;
        this.key = shape.key();
        this.prefixLength = shape.prefixLength();
        this.puts = shape.puts();
        this.deletes = shape.deletes();
        this.txnWrites = shape.txnWrites();
        this.txnReads = shape.txnReads();
        this.requestBytes = requestBytes;
        this.user = shape.loginName();
        this.begun = meters.clock.nanoTime();
    }

    /** Records the caller, which saves a second check of the token when the call ends. */
    void identified(Caller caller) {
        // An external user may act under a role account, whose name does not identify them.
        if (!caller.isFromProvider() && meter.method != EtcdMethods.AUTHENTICATE) {
            user = caller.username();
        }
    }

    /** Returns the call's observer, or null. */
    @Nullable
    CallObserver observer() {
        return observer;
    }

    @Override
    public void send(ByteBuffer message) {
        sent(message.remaining());
        if (observer != null) {
            observer.responded(message);
        }
        if ((deletes || meter.method == EtcdMethods.LEASE_GRANT) && !isRelayed && meters.costs.isEnabled()) {
            readOutcome(message);
        }
        super.send(message);
    }

    private void readOutcome(ByteBuffer response) {
        if (deletes) {
            deletedKeys = ResponseFacts.deletedKeys(meter.method, response);
            deleteRevision = ResponseFacts.revision(response);
        } else {
            meters.costs.leaseGranted(ResponseFacts.grantedLease(response), this);
        }
    }

    @Override
    public void send(List<ByteBuffer> parts) {
        sent(bytes(parts));
        super.send(parts);
    }

    /** Counts the bytes of the response, which may be sent in chunks. */
    private void sent(int bytes) {
        responseBytes += bytes;
    }

    static int bytes(List<ByteBuffer> parts) {
        int bytes = 0;
        for (int i = 0; i < parts.size(); i++) {
            bytes += parts.get(i).remaining();
        }
        return bytes;
    }

    /**
     * Updates the metrics and then closes the call. A client that has received the response therefore finds the call
     * counted in the metrics.
     */
    @Override
    public void close(StatusCode code, String message) {
        if (!ended) {
            ended = true;
            long now = meters.clock.nanoTime();
            nanos = now - begun;
            outcome = outcome(code);
            meter.ended(outcome, nanos);
            meters.refusals.ended(call, outcome, message, now);
            meters.sentBytes.add(responseBytes);
            if (!isRelayed && meters.costs.isEnabled()) {
                error = outcome == code ? message : "";
                // The user is resolved here, so that no token is checked under a lock of the table.
                user = user == null && code == StatusCode.UNAUTHENTICATED ? "" : user();
                meters.costs.add(this);
            }
            if (meters.slowCalls.admits(nanos, now)) {
                meters.slowCalls.log(call, key, nanos, code, requestBytes, responseBytes);
            }
            if (observer != null) {
                observer.ended(outcome, message, now, nanos);
            }
        }
        super.close(code, message);
    }

    @Override
    public void addExaminedKeys(long keys) {
        examinedKeys += keys;
    }

    @Override
    public void markRelayed() {
        isRelayed = true;
    }

    @Override
    public void markLimited() {
        isLimited = true;
    }

    @Override
    public String chargedUser() {
        return user();
    }

    @Override
    public String user() {
        String known = user;
        return known == null ? meters.userOf(call) : known;
    }

    @Override
    public String methodName() {
        return meter.name;
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public int prefixLength() {
        return prefixLength;
    }

    @Override
    public void addTo(Tally tally) {
        boolean waitsForOthers = meter.method == EtcdMethods.LOCK_LOCK || meter.method == EtcdMethods.ELECTION_CAMPAIGN;
        boolean hasFailed = outcome != StatusCode.OK;
        tally.add(Measure.CALLS, 1);
        if (hasFailed) {
            tally.addError(error.isEmpty() ? outcome.name() : error);
        }
        if (isLimited) {
            tally.add(Measure.LIMITED_CALLS, 1);
        } else if (!waitsForOthers && (nanos >= SLOW_NANOS || outcome == StatusCode.UNAVAILABLE)) {
            tally.addSlow(begun + nanos);
        }
        tally.add(Measure.NANOS, waitsForOthers ? 0 : nanos);
        tally.add(Measure.REQUEST_BYTES, requestBytes);
        tally.add(Measure.RESPONSE_BYTES, responseBytes);
        tally.add(Measure.WRITTEN_BYTES, puts && !hasFailed ? requestBytes : 0);
        tally.add(Measure.EXAMINED_KEYS, examinedKeys);
        tally.add(Measure.TXN_WRITES, txnWrites);
        tally.add(Measure.TXN_READS, txnReads);
        if (deletedKeys > 0) {
            tally.addDeleted(deletedKeys, deleteRevision);
        }
    }

    /**
     * Returns the status that the client saw. This may differ from the handler's status: a client that cancelled or
     * timed out never receives that status, and the handler is not notified of the cancellation.
     */
    private StatusCode outcome(StatusCode code) {
        if (!call.isCancelled()) {
            return code;
        }
        return meters.clock.nanoTime() - call.deadlineNanos() >= 0
                ? StatusCode.DEADLINE_EXCEEDED
                : StatusCode.CANCELLED;
    }
}
