package dev.quoin.trace.otel;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Clock;
import dev.quoin.api.trace.TracedCall;
import dev.quoin.api.trace.Tracing;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tracing with the OpenTelemetry SDK, whose span processor exports batches on its own thread. */
final class OtelTracing implements Tracing {
    private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("rpc.system");
    private static final AttributeKey<String> SERVICE = AttributeKey.stringKey("rpc.service");
    private static final AttributeKey<String> METHOD = AttributeKey.stringKey("rpc.method");
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** Shutdown timeout, so that an unreachable collector does not delay the member's exit. */
    private static final long STOP_MILLIS = 500;

    private static final Getter HEADERS = new Getter();

    private final SdkTracerProvider provider;
    private final Tracer tracer;
    private final Clock clock;
    private final boolean beginsTraces;

    private OtelTracing(SdkTracerProvider provider, Clock clock, boolean beginsTraces) {
        this.provider = provider;
        this.tracer = provider.get("dev.quoin");
        this.clock = clock;
        this.beginsTraces = beginsTraces;
    }

    /**
     * Starts tracing to the collector at the given address.
     *
     * @param rate the fraction of calls to trace if the client sent no trace context
     */
    static OtelTracing open(String address, String service, String instance, double rate, Clock clock) {
        // Select the default context storage explicitly. Otherwise OpenTelemetry calls ServiceLoader from a module that
        // lacks the "uses" directive.
        System.setProperty("io.opentelemetry.context.contextStorageProvider", "default");
        Resource resource =
                Resource.getDefault().toBuilder().put("service.name", service).build();
        if (!instance.isEmpty()) {
            resource = resource.toBuilder().put("service.instance.id", instance).build();
        }
        BatchSpanProcessor processor = BatchSpanProcessor.builder(exporter(address))
                .setScheduleDelay(PAUSE)
                .build();
        Sampler own = rate == 0 ? Sampler.alwaysOff() : Sampler.traceIdRatioBased(rate);
        SdkTracerProvider provider = SdkTracerProvider.builder()
                .setResource(resource)
                .setSampler(Sampler.parentBased(own))
                .addSpanProcessor(processor)
                .build();
        return new OtelTracing(provider, clock, rate > 0);
    }

    private static OtlpGrpcSpanExporter exporter(String address) {
        try {
            return OtlpGrpcSpanExporter.builder()
                    .setEndpoint("http://" + address)
                    .setComponentLoader(new Senders())
                    .build();
        } catch (IllegalArgumentException e) {
            throw new ConfigException("invalid value \"" + address + "\" for --" + OtelTracingProvider.ADDRESS
                    + ": not of the form host:port");
        }
    }

    @Override
    public @Nullable TracedCall begin(String method, Function<String, @Nullable String> header) {
        Context parent = W3CTraceContextPropagator.getInstance().extract(Context.root(), header, HEADERS);
        if (!beginsTraces && !Span.fromContext(parent).getSpanContext().isSampled()) {
            return null;
        }
        int slash = method.lastIndexOf('/');
        Span span = tracer.spanBuilder(method.substring(1))
                .setParent(parent)
                .setSpanKind(SpanKind.SERVER)
                .setAttribute(SYSTEM, "grpc")
                .setAttribute(SERVICE, method.substring(1, slash))
                .setAttribute(METHOD, method.substring(slash + 1))
                .startSpan();
        return span.isRecording() ? new OtelCall(span, epochNanos(clock.nanoTime()) / 1000) : null;
    }

    @Override
    public void part(byte[] mark, String name, long from, long to) {
        Mark call = Mark.decode(mark);
        if (call == null) {
            return;
        }
        long over = epochNanos(to);
        long begun = from == SINCE_MARKED ? call.epochMicros() * 1000 : over - (to - from);
        tracer.spanBuilder(name)
                .setParent(Context.root().with(Span.wrap(call.span())))
                // The span must not start after it ends. That could happen if the mark comes from a member whose clock
                // is ahead of ours.
                .setStartTimestamp(Math.min(begun, over), TimeUnit.NANOSECONDS)
                .startSpan()
                .end(over, TimeUnit.NANOSECONDS);
    }

    /**
     * Converts a monotonic time to epoch nanoseconds. Each call reads the wall clock again, because the wall clock may
     * have been adjusted.
     */
    private long epochNanos(long at) {
        Instant now = Instant.now();
        return now.getEpochSecond() * 1_000_000_000 + now.getNano() - (clock.nanoTime() - at);
    }

    @Override
    public void close() {
        provider.shutdown().join(STOP_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Reads the client's trace context from the headers of a call. */
    private static final class Getter implements TextMapGetter<Function<String, @Nullable String>> {
        @Override
        @SuppressWarnings("deprecation") // The interface still requires this method.
        public Iterable<String> keys(Function<String, @Nullable String> headers) {
            return List.of();
        }

        @Override
        public @Nullable String get(@Nullable Function<String, @Nullable String> headers, String name) {
            return headers == null ? null : headers.apply(name);
        }
    }
}
