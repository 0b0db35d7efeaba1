package dev.quoin.auth.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.function.UnaryOperator;

/** A token issuer with one signing key. */
final class Issuer {
    static final String NAME = "https://issuer.example";
    static final String AUDIENCE = "quoin";

    private final ECKey key;

    Issuer(String keyId) {
        try {
            key = new ECKeyGenerator(Curve.P_256).keyID(keyId).generate();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the public key set as JSON. */
    String keys() {
        return new JWKSet(key).toString(true);
    }

    ECKey key() {
        return key;
    }

    /** Returns a token that is valid for 1 hour. */
    String token(String user) {
        return token(claims -> claims.subject(user));
    }

    /** Returns an otherwise valid token with modified claims. */
    String token(UnaryOperator<JWTClaimsSet.Builder> changes) {
        return token(UnaryOperator.identity(), changes);
    }

    String token(UnaryOperator<JWSHeader.Builder> header, UnaryOperator<JWTClaimsSet.Builder> changes) {
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .issuer(NAME)
                .audience(AUDIENCE)
                .subject("alice")
                .expirationTime(Date.from(Instant.now().plus(Duration.ofHours(1))));
        try {
            SignedJWT token = new SignedJWT(
                    header.apply(new JWSHeader.Builder(JWSAlgorithm.ES256))
                            .keyID(key.getKeyID())
                            .build(),
                    changes.apply(claims).build());
            token.sign(new ECDSASigner(key));
            return token.serialize();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }
}
