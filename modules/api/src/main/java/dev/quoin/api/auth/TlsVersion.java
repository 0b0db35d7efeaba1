package dev.quoin.api.auth;

/** The TLS versions that listeners support, oldest first. */
public enum TlsVersion {
    /** TLS 1.2, of 2008. */
    TLS_1_2("TLSv1.2"),
    /** TLS 1.3, of 2018. */
    TLS_1_3("TLSv1.3");

    private final String protocol;

    TlsVersion(String protocol) {
        this.protocol = protocol;
    }

    /** Returns the JDK's protocol name for this version. */
    public String protocol() {
        return protocol;
    }
}
