package dev.quoin.core.rpc;

import dev.quoin.api.host.Clock;
import dev.quoin.api.trace.Tracing;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.audit.AuditTrails;
import dev.quoin.core.caller.CallObserver;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.caller.Callers;
import dev.quoin.core.trace.TracingObserver;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Combines the observers of calls: the audit log, tracing, both or neither. */
public final class CallObservers {
    private final AuditHook audit;
    private final Callers callers;
    private final CallObserver.@Nullable Source traces;

    /**
     * Creates the observers.
     *
     * @param audit receives every call; {@link AuditHook#NONE} disables auditing
     * @param callers identifies callers for the audit log and the log of slow calls
     * @param tracing null if tracing is disabled
     */
    public CallObservers(AuditHook audit, Callers callers, @Nullable Tracing tracing, Clock clock) {
        this.audit = audit;
        this.callers = callers;
        this.traces = TracingObserver.source(tracing, clock);
    }

    Callers callers() {
        return callers;
    }

    /** Returns the observer source for a method, or null if its calls are not observed. */
    CallObserver.@Nullable Source of(EtcdMethods method) {
        CallObserver.Source trail = AuditTrails.of(audit, callers, method);
        CallObserver.Source trace = traces;
        if (trail == null || trace == null) {
            return trail == null ? trace : trail;
        }
        return (call, request) -> {
            CallObserver audited = trail.begun(call, request);
            CallObserver traced = trace.begun(call, request);
            return audited == null || traced == null ? audited == null ? traced : audited : new Both(audited, traced);
        };
    }

    /** Records the caller of a call, and returns it, tagged by the call's observer if it has one. */
    static Caller tagCaller(Call call, Caller caller) {
        if (!(call instanceof MeteredCall metered)) {
            return caller;
        }
        metered.identified(caller);
        CallObserver observer = metered.observer();
        return observer == null ? caller : observer.tagCaller(caller);
    }

    /** Wraps a call's continuation so that its observer records the wait. */
    static Runnable waiting(Call call, String what, Runnable then) {
        CallObserver observer = call instanceof MeteredCall metered ? metered.observer() : null;
        return observer == null ? then : observer.waiting(what, then);
    }

    private record Both(CallObserver audited, CallObserver traced) implements CallObserver {
        @Override
        public void received(ByteBuffer message) {
            audited.received(message);
        }

        @Override
        public void responded(ByteBuffer message) {
            audited.responded(message);
        }

        @Override
        public Caller tagCaller(Caller caller) {
            return traced.tagCaller(caller);
        }

        @Override
        public Runnable waiting(String what, Runnable then) {
            return traced.waiting(what, then);
        }

        @Override
        public void ended(StatusCode code, String text, long atNanos, long nanos) {
            audited.ended(code, text, atNanos, nanos);
            traced.ended(code, text, atNanos, nanos);
        }
    }
}
