package dev.quoin.tests.security.auth;

import dev.quoin.testkit.auth.IssuedCertificate;

/**
 * What a client shows. What it does not show is null.
 *
 * @param password of the user, asked for at a login
 * @param token as its user got it
 * @param certificate of the connection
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

    /** The same over a connection with a certificate. */
    Login over(IssuedCertificate shown) {
        return new Login(user, password, token, shown);
    }
}
