package dev.quoin.core.rpc;

import com.google.protobuf.TextFormat;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.Callers;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a sample of the slow unary calls, with their clients and keys. Thread-safe. */
final class SlowCallLog {
    private static final Logger LOG = LoggerFactory.getLogger(SlowCallLog.class);

    private final long slowNanos;
    private final Callers callers;
    private final LogSampler sampler = new LogSampler();

    /** Logs calls that take longer than {@code slow}, if that is positive. */
    SlowCallLog(Duration slow, Callers callers) {
        this.slowNanos = slow.isPositive() ? slow.toNanos() : Long.MAX_VALUE;
        this.callers = callers;
    }

    /** Returns true if a call that ends now should be logged. */
    boolean admits(long nanos, long now) {
        return nanos > slowNanos && sampler.admits(now);
    }

    void log(Call call, byte[] key, long nanos, StatusCode code, int requestBytes, int responseBytes) {
        LOG.atWarn()
                .addKeyValue("time spent", nanos / 1_000_000.0 + "ms")
                .addKeyValue("remote", call.remoteAddress())
                .addKeyValue("user", callers.nameOf(call))
                .addKeyValue("method", call.method())
                .addKeyValue("code", code)
                .addKeyValue("request size", requestBytes)
                .addKeyValue("response size", responseBytes)
                .addKeyValue("request content", key.length == 0 ? "" : "key:\"" + TextFormat.escapeBytes(key) + "\"")
                .log("request stats");
    }
}
