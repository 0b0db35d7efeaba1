package dev.quoin.server.config;

import dev.quoin.api.config.ConfigRange;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.core.rpc.MeteringOptions;
import java.util.List;

/**
 * Observability options.
 *
 * @param extensive whether to record a latency histogram for each method, as etcd does with {@code --metrics=extensive}
 * @param debugging whether thread dumps and flight recordings are served over HTTP
 * @param metering the request metrics and slow-request thresholds
 */
public record ObservabilityOptions(boolean extensive, boolean debugging, MeteringOptions metering) {
    static void addTo(ConfigSpec.Builder spec) {
        spec.choice(
                        "metrics",
                        "basic",
                        List.of("basic", "extensive"),
                        "extensive adds latency histograms for each method.")
                .key(
                        "metrics-key-prefixes",
                        ConfigType.INTEGER,
                        "0",
                        "Number of the busiest key prefixes to show in the metrics.",
                        ConfigRange.between("0", "100"))
                .key("enable-pprof", ConfigType.FLAG, "false", "Serve thread dumps and profiles under /debug/.")
                .key("warning-apply-duration", ConfigType.DURATION, "100ms", "Log requests that take longer to apply.")
                .key(
                        "warning-unary-request-duration",
                        ConfigType.DURATION,
                        "300ms",
                        "Log unary calls that take longer.");
    }

    /** Reads the options. */
    public static ObservabilityOptions of(ConfigValues values) {
        return new ObservabilityOptions(
                values.text("metrics").equals("extensive"),
                values.flag("enable-pprof"),
                new MeteringOptions(
                        values.duration("warning-apply-duration"),
                        values.duration("warning-unary-request-duration"),
                        (int) values.number("metrics-key-prefixes")));
    }
}
