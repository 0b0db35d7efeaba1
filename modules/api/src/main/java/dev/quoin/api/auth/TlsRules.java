package dev.quoin.api.auth;

import java.util.List;

/**
 * The TLS versions and cipher suites that are allowed on a listener or on outgoing connections.
 *
 * @param least the minimum TLS version
 * @param most the maximum TLS version
 * @param cipherSuites the IANA names of the TLS 1.2 cipher suites. The JDK uses the same names. TLS 1.3 suites are not
 *     configurable. An empty list selects the transport's defaults. A transport skips the suites that it does not
 *     support, and refuses to start if it supports none of the listed suites.
 */
public record TlsRules(TlsVersion least, TlsVersion most, List<String> cipherSuites) {
    /** TLS 1.2 and later, with the cipher suites that the transport chooses. */
    public static final TlsRules DEFAULT = new TlsRules(TlsVersion.TLS_1_2, TlsVersion.TLS_1_3, List.of());

    /** Copies the list. */
    public TlsRules {
        cipherSuites = List.copyOf(cipherSuites);
        if (least.compareTo(most) > 0) {
            throw new IllegalArgumentException(least + " is above " + most);
        }
    }
}
