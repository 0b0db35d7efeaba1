package dev.quoin.server.config;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import org.jspecify.annotations.Nullable;

/**
 * The configuration keys for tracing, with etcd's names. The exporter is a plugin, which also declares the
 * {@code distributed-tracing-*} keys in its own spec.
 */
public final class TracingKeys {
    private static final String ENABLE = "enable-distributed-tracing";
    private static final String PROVIDER = "tracing";

    private TracingKeys() {}

    static void addTo(ConfigSpec.Builder spec) {
        spec.key(ENABLE, ConfigType.FLAG, "false", "Trace requests through the cluster with OpenTelemetry.")
                .key(PROVIDER, ConfigType.TEXT, "otel", "Plugin that exports the traces.")
                .key(
                        "distributed-tracing-address",
                        ConfigType.TEXT,
                        "localhost:4317",
                        "Host and port of the OpenTelemetry collector.")
                .key(
                        "distributed-tracing-service-name",
                        ConfigType.TEXT,
                        "etcd",
                        "Name of the service in traces; the same for all members.")
                .key("distributed-tracing-instance-id", ConfigType.TEXT, null, "Identifies this member in traces.")
                .key(
                        "distributed-tracing-sampling-rate",
                        ConfigType.INTEGER,
                        "0",
                        "Calls per million to trace even if the client sent no trace context.");
    }

    /** Returns the provider's name, or null if tracing is disabled. */
    public static @Nullable String provider(ConfigValues values) {
        return values.flag(ENABLE) ? values.text(PROVIDER) : null;
    }
}
