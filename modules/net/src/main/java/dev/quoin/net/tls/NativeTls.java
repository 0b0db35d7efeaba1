package dev.quoin.net.tls;

import io.netty.handler.ssl.OpenSsl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks whether BoringSSL is available. If not, logs the fallback to Java's TLS once. */
final class NativeTls {
    private static final Logger LOG = LoggerFactory.getLogger(NativeTls.class);
    private static final boolean AVAILABLE = load();

    private NativeTls() {}

    static boolean isAvailable() {
        return AVAILABLE;
    }

    private static boolean load() {
        Throwable cause = OpenSsl.unavailabilityCause();
        if (cause != null) {
            LOG.info(
                    "falling back to Java's TLS, which uses more CPU; BoringSSL is unavailable: {}",
                    String.valueOf(cause.getMessage()).lines().findFirst().orElse(""));
        }
        return cause == null;
    }
}
