package dev.quoin.net.tls;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the remote ends whose next handshake must use Java's TLS instead of the native library. The native library is
 * faster, but does not support certificates with Ed25519 or P-521 keys. A handshake with such a certificate fails
 * without revealing the cause. The only symptom is that a client presents no certificate, that a server finds no
 * signature algorithm, or that the remote end closes the connection. After any such failure, the next handshake
 * therefore uses Java's TLS. If the remote end then presents a certificate that the native library does not support,
 * Java's TLS stays in use for that remote end. Thread-safe.
 *
 * <p>A closed connection must count, although it can have other causes. A Go program closes right after its alert, and
 * a busy member then sees only the close. A needless fallback costs CPU time, but a missed one locks out the remote
 * end.
 */
final class JavaTlsFallback {
    private static final int MAX_ENTRIES = 1024;

    private static final Pattern UNTAKEN = Pattern.compile("PEER_DID_NOT_RETURN_A_CERTIFICATE|ALERT_HANDSHAKE_FAILURE"
            + "|ALERT_INTERNAL_ERROR|ALERT_ILLEGAL_PARAMETER|NO_COMMON_SIGNATURE|CERTIFICATE_REQUIRED");

    /**
     * Maps each remote end to whether it has presented a certificate that the native library does not support. The
     * oldest entry is evicted first.
     */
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
            } else if (isClosed(cause) || isUntaken(cause) || isKeyUsage(cause)) {
                ends.merge(end, isKeyUsage(cause), Boolean::logicalOr);
                if (ends.size() > MAX_ENTRIES) {
                    ends.pollFirstEntry();
                }
            }
            any = !ends.isEmpty();
        }
    }

    /**
     * Records a successful handshake with Java's TLS. If an address has ever presented a certificate that the native
     * library does not support, the address keeps using Java's TLS. A later supported certificate does not change this,
     * because several clients may share the address.
     *
     * @param isNative whether the native library supports the certificate that the remote end presented in this
     *     handshake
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

    static boolean isClosed(@Nullable Throwable cause) {
        return cause instanceof IOException
                && (!(cause instanceof SSLException)
                        || String.valueOf(cause.getMessage()).contains("closed"));
    }

    /**
     * Returns true if the remote certificate lacks the {@code digitalSignature} usage, which etcd does not require.
     * This failure is remembered at once. Otherwise, two members could take turns at falling back and never connect.
     */
    private static boolean isKeyUsage(@Nullable Throwable cause) {
        return cause instanceof SSLException
                && String.valueOf(cause.getMessage()).contains("KEY_USAGE_BIT_INCORRECT");
    }

    private static boolean isUntaken(@Nullable Throwable cause) {
        return cause instanceof SSLException
                && UNTAKEN.matcher(String.valueOf(cause.getMessage())).find();
    }
}
