package dev.quoin.api.auth;

import java.util.List;

/**
 * The TLS versions and cipher suites of a listener, or of a member that dials one.
 *
 * @param least the minimum TLS version
 * @param most the maximum TLS version
 * @param cipherSuites the TLS 1.2 cipher suites, by their IANA and JDK names; TLS 1.3 suites are not configurable.
 *     Empty selects the transport's defaults. A transport skips unsupported suites, and refuses to start if none
 *     remain.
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
