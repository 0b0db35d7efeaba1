package dev.quoin.testkit.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Host;
import dev.quoin.api.trace.TracedCall;
import dev.quoin.api.trace.Tracing;
import dev.quoin.api.trace.TracingProvider;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.testkit.host.SimHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The conformance kit for tracing providers. Extend it, supply the provider, and implement {@code seen()} to return the
 * spans that the collector has received. {@code docs/developers/plugins.md} specifies the rules.
 */
public abstract class TracingConformance {
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String CLIENT = "b7ad6b7169203331";
    private static final String METHOD = "/etcdserverpb.KV/Put";

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long PAUSE_NANOS = 10_000_000;

    private final Host host = SimHost.alone(1);

    /** Constructor for subclasses. */
    protected TracingConformance() {}

    /** Returns the provider under test. */
    protected abstract TracingProvider provider();

    /** Returns a configuration that traces only the calls whose clients request it. */
    protected abstract Map<String, String> config();

    /** Returns all spans received so far. */
    protected abstract List<SeenSpan> seen();

    /**
     * Waits until {@code count} spans have arrived, and returns all spans received. Spans may arrive late, because
     * closing the tracer does not wait for a slow collector.
     */
    protected final List<SeenSpan> seen(int count) {
        long until = System.nanoTime() + PATIENCE.toNanos();
        while (seen().size() < count && System.nanoTime() < until) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return seen();
    }

    private Tracing open() {
        return provider().open(provider().configSpec().read(config()), host);
    }

    private static @Nullable TracedCall begin(Tracing tracing, String flags) {
        Map<String, String> headers = Map.of("traceparent", "00-" + TRACE + "-" + CLIENT + "-" + flags);
        return tracing.begin(METHOD, headers::get);
    }

    @Test
    void aCallIsASpanOfItsClientsTrace() {
        try (Tracing tracing = open()) {
            Objects.requireNonNull(begin(tracing, "01")).end(StatusCode.OK, "");
        }
        assertThat(seen(1)).singleElement().satisfies(span -> {
            assertThat(span.trace()).isEqualTo(TRACE);
            assertThat(span.parent()).isEqualTo(CLIENT);
            assertThat(span.name()).contains("Put");
        });
    }

    @Test
    void whoDoesNotAskIsNotFollowed() {
        try (Tracing tracing = open()) {
            assertThat(tracing.begin(METHOD, name -> null)).isNull();
            assertThat(tracing.begin(METHOD, name -> "nonsense")).isNull();
            assertThat(begin(tracing, "00")).isNull();
        }
        assertThat(seen()).isEmpty();
    }

    @Test
    void partsOnOtherMembersBelongToTheCall() {
        try (Tracing tracing = open();
                Tracing other = open()) {
            TracedCall call = Objects.requireNonNull(begin(tracing, "01"));
            assertThat(call.mark()).hasSizeBetween(1, Tracing.MAX_MARK_BYTES);
            long now = host.clock().nanoTime();
            other.part(call.mark().clone(), "apply", now - 5_000, now);
            other.part(call.mark().clone(), "log", Tracing.SINCE_MARKED, now);
            call.end(StatusCode.UNAVAILABLE, "etcdserver: no leader");
        }
        SeenSpan whole = seen(3).stream()
                .filter(span -> span.parent().equals(CLIENT))
                .findFirst()
                .orElseThrow();
        assertThat(seen())
                .filteredOn(span -> span.parent().equals(whole.id()))
                .extracting(SeenSpan::name)
                .containsExactlyInAnyOrder("apply", "log");
        assertThat(seen())
                .filteredOn(span -> span.name().equals("apply"))
                .extracting(SeenSpan::nanos)
                .containsExactly(5_000L);
    }

    @Test
    void aMarkThatCannotBeReadHasNoEffect() {
        try (Tracing tracing = open()) {
            tracing.part(new byte[0], "apply", 0, 1);
            tracing.part(new byte[Tracing.MAX_MARK_BYTES], "apply", 0, 1);
        }
        assertThat(seen()).isEmpty();
    }

    @Test
    void nothingHappensAfterTheEnd() {
        Tracing tracing = open();
        TracedCall call = Objects.requireNonNull(begin(tracing, "01"));
        tracing.close();
        tracing.close();
        tracing.part(call.mark(), "apply", 0, 1);
        call.end(StatusCode.OK, "");
        assertThat(seen()).isEmpty();
    }
}
