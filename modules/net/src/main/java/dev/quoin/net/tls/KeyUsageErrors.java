package dev.quoin.net.tls;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The remote ends that have presented a certificate without the key usage {@code digitalSignature}. etcd accepts such a
 * certificate, but BoringSSL cannot be configured to, so these ends get Java's TLS. No other outcome of a handshake
 * adds or removes an end. Thread-safe.
 */
final class KeyUsageErrors {
    private static final int MAX_ENDS = 1024;

    private final SequencedSet<Object> ends = new LinkedHashSet<>();

    /** Returns true if BoringSSL has refused the remote certificate for its key usage. */
    static boolean isOne(@Nullable Throwable failure) {
        return failure instanceof SSLException
                && String.valueOf(failure.getMessage()).contains("KEY_USAGE_BIT_INCORRECT");
    }

    /** Adds an end, and evicts the oldest one if there are too many. */
    synchronized void add(Object end) {
        if (ends.add(end) && ends.size() > MAX_ENDS) {
            ends.removeFirst();
        }
    }

    synchronized boolean contains(Object end) {
        return ends.contains(end);
    }
}
