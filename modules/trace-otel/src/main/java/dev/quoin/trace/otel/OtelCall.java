package dev.quoin.trace.otel;

import dev.quoin.api.trace.TracedCall;
import dev.quoin.api.transport.StatusCode;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;

/** The span of a call, and the mark that propagates it to other members. */
final class OtelCall implements TracedCall {
    private static final AttributeKey<Long> CODE = AttributeKey.longKey("rpc.grpc.status_code");

    private final Span span;
    private final byte[] mark;

    OtelCall(Span span, long epochMicros) {
        this.span = span;
        this.mark = new Mark(span.getSpanContext(), epochMicros).encode();
    }

    @Override
    public byte[] mark() {
        return mark;
    }

    @Override
    public void end(StatusCode code, String text) {
        span.setAttribute(CODE, (long) code.ordinal());
        if (code != StatusCode.OK) {
            span.setStatus(io.opentelemetry.api.trace.StatusCode.ERROR, text);
        }
        span.end();
    }
}
