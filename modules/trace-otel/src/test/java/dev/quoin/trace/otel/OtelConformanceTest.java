package dev.quoin.trace.otel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.trace.TracedCall;
import dev.quoin.api.trace.Tracing;
import dev.quoin.api.trace.TracingProvider;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.trace.SeenSpan;
import dev.quoin.testkit.trace.TracingConformance;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the conformance tests with spans exported over gRPC to a local receiver. */
class OtelConformanceTest extends TracingConformance {
    private final Receiver receiver = new Receiver();

    @Override
    protected TracingProvider provider() {
        return new OtelTracingProvider();
    }

    @Override
    protected Map<String, String> config() {
        return Map.of(OtelTracingProvider.ADDRESS, "127.0.0.1:" + receiver.port());
    }

    @Override
    protected List<SeenSpan> seen() {
        return receiver.spans();
    }

    @AfterEach
    void close() {
        receiver.close();
    }

    @Test
    void samplesCallsAtConfiguredRate() {
        try (Tracing tracing = open("1000000")) {
            TracedCall call = Objects.requireNonNull(tracing.begin("/etcdserverpb.KV/Put", name -> null));
            call.end(StatusCode.OK, "");
        }
        assertThat(seen(1)).singleElement().matches(span -> span.parent().isEmpty());
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> open("1000001"))
                .withMessageContaining("tracing sampling rate must be less than 1000000");
    }

    private Tracing open(String rate) {
        return provider()
                .open(
                        provider()
                                .configSpec()
                                .read(Map.of(
                                        OtelTracingProvider.ADDRESS,
                                        "127.0.0.1:" + receiver.port(),
                                        OtelTracingProvider.RATE,
                                        rate)),
                        SimHost.alone(1));
    }
}
