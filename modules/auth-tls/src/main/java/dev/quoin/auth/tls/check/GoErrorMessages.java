package dev.quoin.auth.tls.check;

import dev.quoin.api.support.HostNames;
import java.net.InetAddress;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates the JDK's certificate errors to Go's error messages, which etcd operators know. */
final class GoErrorMessages {
    private static final int MAX_DEPTH = 10;
    private static final Pattern OTHER_HOST = Pattern.compile(
            "^No (?:subject alternative (?:DNS )?names?|name)(?: matching)?(?: IP address)? (\\S+) found");

    private GoErrorMessages() {}

    static CertificateException of(CertificateException refusal, X509Certificate[] chain) {
        String subject = chain.length == 0 ? "" : " (" + chain[0].getSubjectX500Principal() + ")";
        Throwable cause = refusal;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
            String words = words(cause, chain);
            if (words != null) {
                return new CertificateException("tls: failed to verify certificate: " + words + subject, refusal);
            }
            cause = cause.getCause();
        }
        return new CertificateException(
                "tls: failed to verify certificate: "
                        + String.valueOf(refusal.getMessage()).replaceAll("\\s*\\R\\s*", "; ") + subject,
                refusal);
    }

    private static @Nullable String words(Throwable cause, X509Certificate[] chain) {
        if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
            return "x509: certificate has expired or is not yet valid: " + cause.getMessage();
        }
        if (cause instanceof CertPathBuilderException) {
            return "x509: certificate signed by unknown authority";
        }
        String message = String.valueOf(cause.getMessage());
        if (message.contains("xtended key usage does not permit")) {
            return "x509: certificate specifies an incompatible key usage: " + message;
        }
        Matcher host = OTHER_HOST.matcher(message);
        return host.find() ? "x509: certificate is valid for " + hosts(chain[0]) + ", not " + host.group(1) : null;
    }

    private static String hosts(X509Certificate certificate) {
        HostNames own = HostNames.of(certificate);
        String all = Stream.concat(own.addresses().stream().map(InetAddress::getHostAddress), own.names().stream())
                .collect(Collectors.joining(", "));
        return all.isEmpty() ? "no host" : all;
    }
}
