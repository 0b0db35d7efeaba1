/** Exports traces to an OpenTelemetry collector. This plugin provides a service and exports no packages. */
module dev.quoin.trace.otel {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires io.opentelemetry.api;
    requires io.opentelemetry.common;
    requires io.opentelemetry.context;
    requires io.opentelemetry.exporter.otlp;
    requires io.opentelemetry.sdk.common;
    requires io.opentelemetry.sdk.trace;

    uses io.opentelemetry.sdk.common.export.GrpcSenderProvider;

    provides dev.quoin.api.trace.TracingProvider with
            dev.quoin.trace.otel.OtelTracingProvider;
}
