package dev.quoin.core.rpc;

import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.caller.CallObserver;
import dev.quoin.core.cost.CostTable;
import dev.quoin.core.cost.RequestShape;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * The pipeline stage that collects the metrics and the costs of calls, and starts their audit and trace observers.
 * Thread-safe.
 */
public final class ApiMeters {
    private static final String VERSION = "client-api-version";
    private static final String UNKNOWN = "unknown";
    /** Bounds the label cardinality. Clients can send any version, and each distinct version creates a time series. */
    private static final int MAX_VERSIONS = 16;

    final Clock clock;
    final LongAdder receivedBytes = new LongAdder();
    final LongAdder sentBytes = new LongAdder();
    final SlowCallLog slowCalls;
    final RefusalLog refusals = new RefusalLog();
    final CostTable costs;
    private final Meters meters;
    private final ThreadLocal<RequestShape> shapes = ThreadLocal.withInitial(RequestShape::new);
    private final CallObservers observers;
    /** Filled before the first call and not modified afterwards. Calls of all origins share a method's meter. */
    private final Map<EtcdMethods, MethodMeter> methods = new EnumMap<>(EtcdMethods.class);

    private final Map<String, LongAdder> unaryVersions = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> streamVersions = new ConcurrentHashMap<>();

    public ApiMeters(Host host, MeteringOptions options, CallObservers observers, CostTable costs) {
        this.observers = observers;
        this.costs = costs;
        clock = host.clock();
        meters = host.meters();
        slowCalls = new SlowCallLog(options.slowUnary(), observers.callers());
        meters.counter(
                "etcd_network_client_grpc_received_bytes_total",
                "The total number of bytes received from grpc clients.",
                receivedBytes::sum);
        meters.counter(
                "etcd_network_client_grpc_sent_bytes_total",
                "The total number of bytes sent to grpc clients.",
                sentBytes::sum);
    }

    private MethodMeter meter(EtcdMethods method) {
        return methods.computeIfAbsent(method, _ -> new MethodMeter(meters, method));
    }

    /** Registers the metrics of all methods. Must be called before the first scrape. */
    public void register() {
        methods.values().forEach(MethodMeter::register);
    }

    public CostTable costs() {
        return costs;
    }

    /** Returns the shape of a request, which is valid until this thread reads the next one. */
    RequestShape shapeOf(EtcdMethods method, ByteBuffer request) {
        return shapes.get().read(method, request);
    }

    /** Returns the user to charge for a call, or an empty string if it has no valid credentials. */
    String userOf(Call call) {
        return observers.callers().userNameOf(call);
    }

    /** Links this stage to {@code next}. */
    public UnaryHandler unary(EtcdMethods method, UnaryHandler next) {
        CallObserver.Source source = observers.of(method);
        MethodMeter meter = meter(method);
        return (call, request) -> {
            meter.started();
            receivedBytes.add(request.remaining());
            client(call, "unary", unaryVersions);
            CallObserver observer = source == null ? null : source.begun(call, request);
            RequestShape shape = shapeOf(method, request);
            next.handle(new MeteredCall(call, this, meter, shape, request.remaining(), observer), request);
        };
    }

    /** Links this stage to {@code next}. */
    public StreamHandler stream(EtcdMethods method, StreamHandler next) {
        CallObserver.Source source = observers.of(method);
        MethodMeter meter = meter(method);
        return call -> {
            meter.started();
            client(call, "stream", streamVersions);
            MeteredStream metered =
                    new MeteredStream(call, this, meter, source == null ? null : source.begun(call, null));
            CallListener listener = next.open(metered);
            return metered.listening(listener);
        };
    }

    private void client(Call call, String type, Map<String, LongAdder> versions) {
        String given = call.header(VERSION);
        String version = given == null ? UNKNOWN : given;
        LongAdder count = versions.get(version);
        if (count == null) {
            count = versions.size() < MAX_VERSIONS || version.equals(UNKNOWN)
                    ? versions.computeIfAbsent(version, first -> version(type, first))
                    : versions.computeIfAbsent(UNKNOWN, first -> version(type, first));
        }
        count.increment();
    }

    private LongAdder version(String type, String version) {
        LongAdder count = new LongAdder();
        meters.counter(
                "etcd_server_client_requests_total",
                "The total number of client requests per client version.",
                count::sum,
                new Label("client_api_version", version),
                new Label("type", type));
        return count;
    }
}
