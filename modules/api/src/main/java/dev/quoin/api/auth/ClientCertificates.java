package dev.quoin.api.auth;

/** A listener's client certificate policy. */
public enum ClientCertificates {
    /** The listener does not request a certificate. */
    NONE,
    /** The listener requests a certificate. A client may omit it, but a presented certificate must be valid. */
    OPTIONAL,
    /** A client without a valid certificate is refused. */
    REQUIRED
}
