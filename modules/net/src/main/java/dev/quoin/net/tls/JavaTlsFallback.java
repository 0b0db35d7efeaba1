package dev.quoin.net.tls;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the remote ends whose next handshake uses Java's TLS. The native library is faster, but does not support
 * Ed25519 or P-521 keys, and the failure is not explicit: a client with such a certificate presents none, a server
 * finds no signature algorithm, and some just close. After such a failure the next handshake uses Java's TLS, which
 * stays in use if the remote end then presents such a certificate. Thread-safe.
 */
final class JavaTlsFallback {
    private static final int MAX_ENTRIES = 1024;

    private static final Pattern UNTAKEN = Pattern.compile("PEER_DID_NOT_RETURN_A_CERTIFICATE|ALERT_HANDSHAKE_FAILURE"
            + "|ALERT_INTERNAL_ERROR|ALERT_ILLEGAL_PARAMETER|NO_COMMON_SIGNATURE|CERTIFICATE_REQUIRED");

    /** Maps each remote end to whether it has presented such a certificate. The oldest entry is evicted first. */
    private final SequencedMap<Object, Boolean> ends = new LinkedHashMap<>();

    private volatile boolean any;

    /** Returns true if the next handshake with this remote end must use Java's TLS. */
    boolean needJava(Object end) {
        if (!any) {
            return false;
        }
        synchronized (ends) {
            return ends.containsKey(end);
        }
    }

    /** Records a failed handshake. */
    void failed(Object end, boolean java, @Nullable Throwable cause) {
        synchronized (ends) {
            if (java) {
                // A closed connection does not prove that the peer has no certificate.
                if (!isClosed(cause)) {
                    ends.remove(end, false);
                }
            } else if (isClosed(cause) || isUntaken(cause)) {
                ends.putIfAbsent(end, false);
                if (ends.size() > MAX_ENTRIES) {
                    ends.pollFirstEntry();
                }
            }
            any = !ends.isEmpty();
        }
    }

    /**
     * Records a successful handshake with Java's TLS.
     *
     * @param isNative whether the native library also supports the certificate; one address may have several clients
     */
    void succeeded(Object end, boolean isNative) {
        synchronized (ends) {
            if (isNative) {
                ends.remove(end, false);
            } else {
                ends.replace(end, true);
            }
            any = !ends.isEmpty();
        }
    }

    private static boolean isClosed(@Nullable Throwable cause) {
        return cause instanceof IOException
                && (!(cause instanceof SSLException)
                        || String.valueOf(cause.getMessage()).contains("closed"));
    }

    private static boolean isUntaken(@Nullable Throwable cause) {
        return cause instanceof SSLException
                && UNTAKEN.matcher(String.valueOf(cause.getMessage())).find();
    }
}
