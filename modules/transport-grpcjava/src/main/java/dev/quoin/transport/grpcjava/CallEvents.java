package dev.quoin.transport.grpcjava;

import dev.quoin.api.transport.StatusCode;
import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Delivers the events of a call to its handler. An exception from a handler ends only its own call. */
abstract class CallEvents extends ServerCall.Listener<ByteBuffer> {
    private static final System.Logger LOG = System.getLogger(CallEvents.class.getName());

    /** The heap of a call without its headers. */
    private static final int CALL_BYTES = 2048;

    private static final int ARRAY_OVERHEAD = 32;

    final JavaCall call;
    private final CallMemory.Charge callCharge;
    private final CallMemory.Charge requestCharge;
    private @Nullable ByteBuffer single;

    CallEvents(JavaCall call, CallMemory memory) {
        this.call = call;
        this.callCharge = memory.new Charge();
        this.requestCharge = memory.new Charge();
    }

    /** Charges the call and its headers. If the heap has no space for them, ends the call and returns false. */
    final boolean admit(Metadata headers) {
        long bytes = CALL_BYTES;
        for (byte[] nameOrValue : InternalMetadata.serialize(headers)) {
            bytes += nameOrValue.length + ARRAY_OVERHEAD;
        }
        return chargeOrEnd(callCharge, bytes);
    }

    private boolean chargeOrEnd(CallMemory.Charge charge, long bytes) {
        if (charge.add(bytes)) {
            return true;
        }
        call.endFromOutside(StatusCode.RESOURCE_EXHAUSTED, "etcdserver: too many requests", this::onCancel);
        return false;
    }

    private void release() {
        callCharge.release();
        requestCharge.release();
    }

    /** Starts the call, so that requests can be received. */
    abstract void begin();

    /** Notifies the handler that its call was canceled. */
    abstract void notifyCancelled();

    final void guard(Runnable handler) {
        try {
            handler.run();
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.ERROR, "the handler of " + call.method() + " failed", e);
            call.endFromOutside(StatusCode.INTERNAL, "internal error: " + e, this::onCancel);
        }
    }

    /** Stores the single expected request. A second one ends the call. */
    final void keep(ByteBuffer message) {
        if (single != null) {
            malformed("more than one request");
        } else if (chargeOrEnd(requestCharge, message.remaining())) {
            single = message;
        }
    }

    /**
     * Returns the single request after the client has half-closed. If there is none, ends the call and returns null.
     */
    final @Nullable ByteBuffer take() {
        ByteBuffer message = single;
        single = null;
        requestCharge.release();
        if (message == null) {
            malformed("no request");
        }
        return message;
    }

    private void malformed(String what) {
        call.endFromOutside(StatusCode.INTERNAL, what + " for a method that takes one", this::onCancel);
    }

    @Override
    public final void onCancel() {
        release();
        if (!call.isCancelled()) {
            boolean notifyHandler = !call.isEnded();
            call.cancelled();
            if (notifyHandler) {
                notifyCancelled();
            }
        }
    }

    @Override
    public void onReady() {
        call.drained();
    }

    @Override
    public final void onComplete() {
        release();
        call.over();
    }
}
