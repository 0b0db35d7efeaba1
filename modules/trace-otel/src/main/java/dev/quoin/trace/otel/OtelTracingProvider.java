package dev.quoin.trace.otel;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Host;
import dev.quoin.api.trace.Tracing;
import dev.quoin.api.trace.TracingProvider;

/** Provides OpenTelemetry tracing, configured with etcd's flags. */
public final class OtelTracingProvider implements TracingProvider {
    static final String ADDRESS = "distributed-tracing-address";
    static final String SERVICE = "distributed-tracing-service-name";
    static final String INSTANCE = "distributed-tracing-instance-id";
    static final String RATE = "distributed-tracing-sampling-rate";
    static final int ALL = 1_000_000;

    public OtelTracingProvider() {}

    @Override
    public String name() {
        return "otel";
    }

    @Override
    public String description() {
        return "Exports traces to an OpenTelemetry collector, over gRPC.";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder()
                .key(ADDRESS, ConfigType.TEXT, "localhost:4317", "Host and port of the collector.")
                .key(SERVICE, ConfigType.TEXT, "etcd", "Name of the service; the same for all members.")
                .key(INSTANCE, ConfigType.TEXT, "", "Identifies this member.")
                .key(RATE, ConfigType.INTEGER, "0", "Calls per million to trace if the client sent no trace context.")
                .build();
    }

    @Override
    public Tracing open(ConfigValues config, Host host) {
        long rate = config.number(RATE);
        if (rate < 0 || rate > ALL) {
            throw new ConfigException("distributed tracing configurition is not valid: (tracing sampling rate must be "
                    + (rate < 0 ? "positive)" : "less than " + ALL + ")"));
        }
        return OtelTracing.open(
                config.text(ADDRESS), config.text(SERVICE), config.text(INSTANCE), (double) rate / ALL, host.clock());
    }
}
