package dev.quoin.auth.tls.pem;

import dev.quoin.auth.tls.config.Side.NamedFile;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.util.List;

/** The key types that Go clients support. */
public final class KeyKinds {
    private static final int MIN_RSA_BITS = 1024;
    private static final List<String> CURVES = List.of("secp256r1", "secp384r1", "secp521r1");

    private KeyKinds() {}

    /**
     * Rejects a certificate if Go clients do not support its key type.
     *
     * @throws BadFileException if the type is unsupported; the message names the file and the type
     */
    public static void requireServable(NamedFile file, X509Certificate certificate) throws BadFileException {
        PublicKey key = certificate.getPublicKey();
        if (!isServable(key)) {
            throw new BadFileException(
                    file,
                    "tls: unsupported key type: " + describe(key)
                            + "; use RSA with 1024 bits or more, ECDSA on P-256, P-384 or P-521, or Ed25519");
        }
    }

    private static boolean isServable(PublicKey key) {
        return switch (key) {
            case RSAPublicKey rsa ->
                rsa.getAlgorithm().equals("RSA") && rsa.getModulus().bitLength() >= MIN_RSA_BITS;
            case ECPublicKey curve -> CURVES.stream().anyMatch(name -> isOn(name, curve.getParams()));
            case EdECPublicKey edwards -> edwards.getParams().getName().equals("Ed25519");
            default -> false;
        };
    }

    private static boolean isOn(String curve, ECParameterSpec parameters) {
        try {
            AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
            named.init(new ECGenParameterSpec(curve));
            ECParameterSpec known = named.getParameterSpec(ECParameterSpec.class);
            return known.getCurve().equals(parameters.getCurve())
                    && known.getOrder().equals(parameters.getOrder());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static String describe(PublicKey key) {
        return switch (key) {
            case RSAPublicKey rsa ->
                rsa.getAlgorithm() + " with " + rsa.getModulus().bitLength() + " bits";
            case EdECPublicKey edwards -> edwards.getParams().getName();
            case ECPublicKey curve -> "ECDSA on " + curve.getParams();
            default -> key.getAlgorithm();
        };
    }
}
