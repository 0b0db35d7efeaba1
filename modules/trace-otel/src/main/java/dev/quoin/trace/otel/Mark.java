package dev.quoin.trace.otel;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The trace context that accompanies a request to other members. Encoding: a format byte, the W3C trace ID and span ID,
 * and a timestamp.
 *
 * @param span the request's span, as seen by other members
 * @param epochMicros the time at which the mark was created, in microseconds since the Unix epoch
 */
record Mark(SpanContext span, long epochMicros) {
    private static final byte FORM = 1;
    private static final int TRACE_BYTES = 16;
    private static final int SPAN_BYTES = 8;
    private static final int SIZE = 1 + TRACE_BYTES + SPAN_BYTES + Long.BYTES;

    byte[] encode() {
        return ByteBuffer.allocate(SIZE)
                .put(FORM)
                .put(span.getTraceIdBytes())
                .put(span.getSpanIdBytes())
                .putLong(epochMicros)
                .array();
    }

    /** Decodes a mark. Returns null if the bytes are invalid or have a different format. */
    static @Nullable Mark decode(byte[] bytes) {
        if (bytes.length != SIZE || bytes[0] != FORM) {
            return null;
        }
        HexFormat hex = HexFormat.of();
        SpanContext span = SpanContext.createFromRemoteParent(
                hex.formatHex(bytes, 1, 1 + TRACE_BYTES),
                hex.formatHex(bytes, 1 + TRACE_BYTES, 1 + TRACE_BYTES + SPAN_BYTES),
                TraceFlags.getSampled(),
                TraceState.getDefault());
        return span.isValid() ? new Mark(span, ByteBuffer.wrap(bytes).getLong(SIZE - Long.BYTES)) : null;
    }
}
