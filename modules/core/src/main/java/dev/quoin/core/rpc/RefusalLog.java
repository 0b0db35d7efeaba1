package dev.quoin.core.rpc;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the remedy for {@code too many requests}. The error cannot, because clients match its text. Thread-safe. */
final class RefusalLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final long INTERVAL_NANOS = 10_000_000_000L;
    private static final String FOR_LOGINS =
            "let clients reuse their tokens, or lower --bcrypt-cost and --auth-token-ttl";
    private static final String FOR_OTHERS = "send fewer at a time, spread them over more members, or raise --memory;"
            + " for writes, also check the rates in quoinctl quota list";

    private final Map<String, Long> loggedAt = new HashMap<>();

    void ended(Call call, StatusCode code, String text, long now) {
        if (code == StatusCode.RESOURCE_EXHAUSTED
                && text.equals(EtcdError.REQUEST_TOO_MANY_REQUESTS.text())
                && isDue(call.method(), now)) {
            boolean isLogin = call.method().equals(EtcdMethods.AUTHENTICATE.path());
            LOG.atWarn()
                    .addKeyValue("method", call.method())
                    .addKeyValue("remote", call.remoteAddress())
                    .log("refusing calls with \"too many requests\"; " + (isLogin ? FOR_LOGINS : FOR_OTHERS));
        }
    }

    private synchronized boolean isDue(String method, long now) {
        boolean due = now - loggedAt.getOrDefault(method, now - INTERVAL_NANOS) >= INTERVAL_NANOS;
        if (due) {
            loggedAt.put(method, now);
        }
        return due;
    }
}
