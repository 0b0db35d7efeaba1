package dev.quoin.core.rpc;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.CallObserver;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A stream whose messages and outcome are counted. It may have an observer. */
final class MeteredStream extends ForwardedCall {
    private final ApiMeters meters;
    private final MethodMeter meter;
    private final @Nullable CallObserver observer;
    private final StreamCosts costs;
    private final long begun;
    private final AtomicBoolean ended = new AtomicBoolean();

    /**
     * The number of bytes of a large message that are still to be sent. The message is counted once, when its last
     * piece is sent.
     */
    private int unsentBytes;

    private boolean isPreview;

    MeteredStream(Call call, ApiMeters meters, MethodMeter meter, @Nullable CallObserver observer) {
        super(call);
        this.observer = observer;
        this.meters = meters;
        this.meter = meter;
        this.costs = new StreamCosts(call, meters, meter);
        this.begun = meters.clock.nanoTime();
    }

    @Override
    public void send(ByteBuffer message) {
        if (!isPreview && unsentBytes == 0) {
            costs.inspect(message);
        }
        sent(message.remaining());
        super.send(message);
    }

    @Override
    public void send(List<ByteBuffer> parts) {
        sent(MeteredCall.bytes(parts));
        super.send(parts);
    }

    @Override
    public boolean beginLargeMessage(int size) {
        boolean begun = super.beginLargeMessage(size);
        isPreview = false;
        unsentBytes = begun ? size : 0;
        return begun;
    }

    @Override
    public boolean previewLargeMessage(int size) {
        isPreview = super.previewLargeMessage(size);
        return isPreview;
    }

    private void sent(int bytes) {
        if (isPreview) {
            return;
        }
        unsentBytes = Math.max(0, unsentBytes - bytes);
        if (unsentBytes == 0) {
            meter.sent();
        }
        meters.sentBytes.add(bytes);
        costs.sent(bytes);
    }

    @Override
    public void addExaminedKeys(long keys) {
        costs.examined(keys);
    }

    @Override
    public void markLimited() {
        costs.limited();
    }

    @Override
    public String chargedUser() {
        return costs.user();
    }

    @Override
    public void close(StatusCode code, String message) {
        ended(code, message);
        super.close(code, message);
    }

    private void ended(StatusCode code, String text) {
        if (ended.compareAndSet(false, true)) {
            long now = meters.clock.nanoTime();
            meter.ended(code, now - begun);
            costs.ended(code, text, now - begun);
            meters.refusals.ended(call, code, text, now);
            if (observer != null) {
                observer.ended(code, text, now, now - begun);
            }
        }
    }

    /** Wraps a listener to count incoming messages and cancellation. */
    CallListener listening(CallListener listener) {
        return new CallListener() {
            @Override
            public void onMessage(ByteBuffer message) {
                meter.received();
                meters.receivedBytes.add(message.remaining());
                costs.received(message);
                if (observer != null) {
                    observer.received(message);
                }
                listener.onMessage(message);
            }

            @Override
            public void onHalfClose() {
                listener.onHalfClose();
            }

            @Override
            public void onReady() {
                listener.onReady();
            }

            @Override
            public void onCancel() {
                ended(StatusCode.CANCELLED, "");
                listener.onCancel();
            }
        };
    }
}
