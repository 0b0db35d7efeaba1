package dev.quoin.trace.otel;

import dev.quoin.api.trace.TracedCall;
import dev.quoin.api.transport.StatusCode;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;

/** The span of a call, and the encoded trace context ({@link Mark}) that propagates the span to other members. */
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
        span.setAttribute(CODE, grpcCode(code));
        if (code != StatusCode.OK) {
            span.setStatus(io.opentelemetry.api.trace.StatusCode.ERROR, text);
        }
        span.end();
    }

    private static long grpcCode(StatusCode code) {
        return switch (code) {
            case OK -> 0L;
            case CANCELLED -> 1L;
            case UNKNOWN -> 2L;
            case INVALID_ARGUMENT -> 3L;
            case DEADLINE_EXCEEDED -> 4L;
            case NOT_FOUND -> 5L;
            case ALREADY_EXISTS -> 6L;
            case PERMISSION_DENIED -> 7L;
            case RESOURCE_EXHAUSTED -> 8L;
            case FAILED_PRECONDITION -> 9L;
            case ABORTED -> 10L;
            case OUT_OF_RANGE -> 11L;
            case UNIMPLEMENTED -> 12L;
            case INTERNAL -> 13L;
            case UNAVAILABLE -> 14L;
            case DATA_LOSS -> 15L;
            case UNAUTHENTICATED -> 16L;
        };
    }
}
