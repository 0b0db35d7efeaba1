package dev.quoin.core.server;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.CallObserver;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A unary call that is counted when it ends, and logged when it was slow. */
final class MeteredCall extends ForwardedCall {
    private static final Logger LOG = LoggerFactory.getLogger(MeteredCall.class);

    private final ApiMeters meters;
    private final MethodMeter meter;
    private final KeyPrefixes.@Nullable Count prefix;
    private final int requestBytes;
    private final @Nullable CallObserver observer;
    private final long begun;
    private int responseBytes;
    private boolean ended;

    /**
     * A call that begins now.
     *
     * @param prefix where it counts, too
     * @param observer who follows it; null when nobody does
     */
    MeteredCall(
            Call call,
            ApiMeters meters,
            MethodMeter meter,
            KeyPrefixes.@Nullable Count prefix,
            int requestBytes,
            @Nullable CallObserver observer) {
        super(call);
        this.observer = observer;
        this.meters = meters;
        this.meter = meter;
        this.prefix = prefix;
        this.requestBytes = requestBytes;
        this.begun = meters.clock.nanoTime();
    }

    /** Who follows it, or null. */
    @Nullable
    CallObserver observer() {
        return observer;
    }

    @Override
    public void send(ByteBuffer message) {
        sent(message.remaining());
        super.send(message);
    }

    @Override
    public void send(List<ByteBuffer> parts) {
        sent(bytes(parts));
        super.send(parts);
    }

    /** One message, which may come in pieces. */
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

    /** Counted before the answer leaves, so that who has it finds it counted. */
    @Override
    public void close(StatusCode code, String message) {
        if (!ended) {
            ended = true;
            long now = meters.clock.nanoTime();
            long nanos = now - begun;
            StatusCode outcome = outcome(code);
            meter.ended(outcome, nanos);
            meters.sentBytes.add(responseBytes);
            if (prefix != null) {
                prefix.add(requestBytes + responseBytes);
            }
            if (nanos > meters.slowNanos && meters.slowLines.admits(now)) {
                tellSlow(nanos, code);
            }
            if (observer != null) {
                observer.ended(outcome, message, now, nanos);
            }
        }
        super.close(code, message);
    }

    /** A client that has given up is not told what came of its call; nobody tells the handler of that. */
    private StatusCode outcome(StatusCode code) {
        if (!call.isCancelled()) {
            return code;
        }
        return meters.clock.nanoTime() - call.deadlineNanos() >= 0
                ? StatusCode.DEADLINE_EXCEEDED
                : StatusCode.CANCELLED;
    }

    private void tellSlow(long nanos, StatusCode code) {
        LOG.atWarn()
                .addKeyValue("time spent", nanos / 1_000_000.0 + "ms")
                .addKeyValue("remote", call.remoteAddress())
                .addKeyValue("method", call.method())
                .addKeyValue("code", code)
                .addKeyValue("request size", requestBytes)
                .addKeyValue("response size", responseBytes)
                .log("request stats");
    }
}
