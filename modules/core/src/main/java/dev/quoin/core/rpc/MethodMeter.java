package dev.quoin.core.rpc;

import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.cost.CostKey;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of one method, with the standard gRPC names and labels. All methods together have about 1,000 series. To
 * keep startup fast, the series are not registered until the first scrape. Thread-safe.
 */
final class MethodMeter {
    private static final StatusCode[] CODES = StatusCode.values();
    private static final double[] SECONDS = {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10};

    final EtcdMethods method;
    /** The name in the cost table. */
    final String name;

    private final Meters meters;
    private final LongAdder started = new LongAdder();
    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final LongAdder[] handled = new LongAdder[CODES.length];
    private volatile @Nullable Durations durations;

    /** The latency histograms: gRPC's for all calls, and etcd's for successful and failed calls. */
    private record Durations(Meters.Histogram all, Meters.Histogram successes, Meters.Histogram failures) {}

    MethodMeter(Meters meters, EtcdMethods method) {
        this.meters = meters;
        this.method = method;
        this.name = CostKey.methodName(method);
        for (int i = 0; i < handled.length; i++) {
            handled[i] = new LongAdder();
        }
    }

    /**
     * Registers all counters, including those that are still zero. An alert can see the first failure as an increase
     * only if the counter was already exported with the value zero.
     */
    void register() {
        Label[] labels = labels();
        boolean unary = method.kind() == MethodKind.UNARY;
        for (StatusCode code : CODES) {
            meters.counter(
                    "grpc_server_handled_total",
                    "Total number of RPCs completed on the server, regardless of success or failure.",
                    handled[code.ordinal()]::sum,
                    new Label("grpc_code", name(code)),
                    labels[0],
                    labels[1],
                    labels[2]);
        }
        meters.counter(
                "grpc_server_started_total", "Total number of RPCs started on the server.", started::sum, labels);
        meters.counter(
                "grpc_server_msg_received_total",
                "Total number of RPC stream messages received on the server.",
                unary ? started::sum : received::sum,
                labels);
        meters.counter(
                "grpc_server_msg_sent_total",
                "Total number of gRPC stream messages sent by the server.",
                unary ? handled[StatusCode.OK.ordinal()]::sum : sent::sum,
                labels);
    }

    private Label[] labels() {
        String path = method.path();
        int slash = path.lastIndexOf('/');
        String kind = switch (method.kind()) {
            case UNARY -> "unary";
            case SERVER_STREAM -> "server_stream";
            case CLIENT_STREAM -> "client_stream";
            case BIDIRECTIONAL -> "bidi_stream";
        };
        return new Label[] {
            new Label("grpc_method", path.substring(slash + 1)),
            new Label("grpc_service", path.substring(1, slash)),
            new Label("grpc_type", kind)
        };
    }

    /** Returns Go's name for a status code, such as {@code DeadlineExceeded}. */
    private static String name(StatusCode code) {
        return switch (code) {
            case OK -> "OK";
            case CANCELLED -> "Canceled";
            default -> RequestTypes.camelCase(code.name());
        };
    }

    /** Creates the histograms at the first call. A race is harmless, because both threads get the same histograms. */
    private Durations begunDurations() {
        Durations made = new Durations(
                meters.histogram(
                        "grpc_server_handling_seconds",
                        "Histogram of response latency (seconds) of gRPC that had been application-level handled by"
                                + " the server.",
                        SECONDS,
                        labels()),
                requests(true),
                requests(false));
        durations = made;
        return made;
    }

    private Meters.Histogram requests(boolean success) {
        String type = RequestTypes.of(method);
        return (type == null ? Meters.NONE : meters)
                .histogram(
                        "etcd_server_request_duration_seconds",
                        "Response latency distribution in seconds for each type.",
                        Meters.exponential(0.001, 2, 14),
                        new Label("success", Boolean.toString(success)),
                        new Label("type", type == null ? "" : type));
    }

    void started() {
        started.increment();
    }

    /** Counts a message received on a stream. */
    void received() {
        received.increment();
    }

    /** Counts a message sent on a stream. */
    void sent() {
        sent.increment();
    }

    void ended(StatusCode code, long nanos) {
        handled[code.ordinal()].increment();
        Durations known = durations;
        Durations times = known == null ? begunDurations() : known;
        times.all.observeNanos(nanos);
        (code == StatusCode.OK ? times.successes : times.failures).observeNanos(nanos);
    }
}
