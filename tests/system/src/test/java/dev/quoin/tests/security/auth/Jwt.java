package dev.quoin.tests.security.auth;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Builds JSON Web Tokens without a JWT library. */
final class Jwt {
    static final String ISSUER = "https://issuer.example";
    static final String AUDIENCE = "quoin";
    private static final Duration HOUR = Duration.ofHours(1);

    private final KeyPair keys;

    /** Creates an issuer with a new RSA key pair. */
    Jwt() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        keys = generator.generateKeyPair();
    }

    /** Returns the issuer's public key as a JWK set. */
    String published() {
        RSAPublicKey key = (RSAPublicKey) keys.getPublic();
        return "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"one\",\"n\":\"" + number(key.getModulus()) + "\",\"e\":\""
                + number(key.getPublicExponent()) + "\"}]}";
    }

    /** Returns a token signed by this issuer. */
    String issued(String user, boolean expired) throws GeneralSecurityException {
        String signed = text("{\"alg\":\"RS256\",\"kid\":\"one\"}") + "."
                + text("{\"iss\":\"" + ISSUER + "\",\"aud\":\"" + AUDIENCE + "\",\"sub\":\"" + user + "\",\"exp\":"
                        + end(expired) + "}");
        Signature signer = Signature.getInstance("SHA256withRSA");
        signer.initSign(keys.getPrivate());
        signer.update(signed.getBytes(StandardCharsets.US_ASCII));
        return signed + "." + bytes(signer.sign());
    }

    /** Returns a token like those that members sign with a shared secret. */
    static String ours(byte[] secret, String user, boolean expired) throws GeneralSecurityException {
        String signed = text("{\"alg\":\"HS256\",\"typ\":\"JWT\"}") + "."
                + text("{\"username\":\"" + user + "\",\"revision\":1000,\"exp\":" + end(expired) + "}");
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        return signed + "." + bytes(mac.doFinal(signed.getBytes(StandardCharsets.US_ASCII)));
    }

    private static long end(boolean expired) {
        Instant now = Instant.now();
        return (expired ? now.minus(HOUR) : now.plus(HOUR)).getEpochSecond();
    }

    private static String number(BigInteger value) {
        byte[] signed = value.toByteArray();
        int sign = signed[0] == 0 ? 1 : 0;
        return bytes(java.util.Arrays.copyOfRange(signed, sign, signed.length));
    }

    private static String text(String json) {
        return bytes(json.getBytes(StandardCharsets.US_ASCII));
    }

    private static String bytes(byte[] raw) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(raw);
    }
}
