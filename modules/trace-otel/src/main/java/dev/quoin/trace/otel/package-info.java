/** Tracing with the OpenTelemetry SDK and its OTLP exporter. */
@NullMarked
package dev.quoin.trace.otel;

import org.jspecify.annotations.NullMarked;
