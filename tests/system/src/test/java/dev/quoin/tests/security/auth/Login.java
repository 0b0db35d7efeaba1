package dev.quoin.tests.security.auth;

import dev.quoin.testkit.auth.IssuedCertificate;

/**
 * A client's credentials. Unused components are null.
 *
 * @param password the user's password
 * @param token a token that was issued earlier
 * @param certificate the TLS client certificate
 */
record Login(String user, String password, String token, IssuedCertificate certificate) {
    static Login password(String user, String password) {
        return new Login(user, password, null, null);
    }

    static Login token(String token) {
        return new Login(null, null, token, null);
    }

    static Login certificate(IssuedCertificate certificate) {
        return new Login(null, null, null, certificate);
    }

    /** Returns these credentials with a client certificate. */
    Login over(IssuedCertificate shown) {
        return new Login(user, password, token, shown);
    }
}
