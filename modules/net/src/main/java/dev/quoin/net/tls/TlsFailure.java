package dev.quoin.net.tls;

import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Describes a handshake failure in one line, using Go's wording for the libraries' error codes. */
public final class TlsFailure {
    /** The reason if the remote end does not speak TLS. */
    public static final String NOT_TLS = "tls: first record does not look like a TLS handshake";

    private static final int MAX_DEPTH = 10;

    /** Matches an alert from the remote end, in the format of either library. */
    private static final Pattern ALERT =
            Pattern.compile("(?:(?:SSLV3|TLSV1)_ALERT_|TLSV1_(?=CERTIFICATE|UNRECOGNIZED)|fatal alert: )([A-Za-z_]+)");

    /** Matches an error of Netty's native transport, which names a method before the operating system's message. */
    private static final Pattern SYSTEM_CALL = Pattern.compile("\\w+\\(\\.\\.\\) failed[^:]*: (.+)");

    private TlsFailure() {}

    /**
     * Returns the reason for a connection failure: the handshake error if there is one, or else the exception's
     * message. If the exception wraps another exception, the inner message is preferred, because it is often more
     * specific.
     */
    public static String text(Throwable failure) {
        String reason = reason(failure);
        if (reason != null) {
            return reason;
        }
        String reported = innermost(failure);
        if (reported != null) {
            Matcher call = SYSTEM_CALL.matcher(reported);
            return call.matches() ? call.group(1).toLowerCase(Locale.ROOT) : reported;
        }
        return failure instanceof ClosedChannelException
                ? "the connection was lost"
                : failure.getClass().getSimpleName();
    }

    /** Returns the message of the innermost cause that has one. */
    private static @Nullable String innermost(Throwable failure) {
        String reported = null;
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
            reported = cause.getMessage() == null ? reported : oneLine(cause.getMessage());
            cause = cause.getCause();
        }
        return reported;
    }

    /** Returns the reason for a TLS failure, or null if the failure is unrelated to TLS. */
    public static @Nullable String reason(Throwable failure) {
        boolean tls = false;
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
            if (cause instanceof CertificateException) {
                return oneLine(String.valueOf(cause.getMessage()));
            }
            tls |= cause instanceof SSLException;
            cause = cause.getCause();
        }
        return tls ? inWords(String.valueOf(innermost(failure))) : null;
    }

    private static String inWords(String message) {
        if (message.contains("Empty client certificate chain")
                || message.contains("PEER_DID_NOT_RETURN_A_CERTIFICATE")) {
            return "tls: client didn't provide a certificate";
        }
        if (message.contains("KEY_USAGE_BIT_INCORRECT")) {
            return "tls: the certificate's key usage lacks digitalSignature, which only Java's TLS supports;"
                    + " the next connection will use Java's TLS";
        }
        Matcher alert = ALERT.matcher(message);
        if (alert.find()) {
            return "remote error: tls: "
                    + alert.group(1).toLowerCase(Locale.ROOT).replace('_', ' ');
        }
        if (message.contains("HTTP_REQUEST") || message.contains("not an SSL/TLS record")) {
            return NOT_TLS;
        }
        return "tls: " + message;
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s*\\R\\s*", "; ");
    }
}
