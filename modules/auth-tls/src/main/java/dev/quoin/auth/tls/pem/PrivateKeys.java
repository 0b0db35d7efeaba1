package dev.quoin.auth.tls.pem;

import dev.quoin.api.support.PemBlock;
import dev.quoin.auth.tls.config.Side.NamedFile;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/** Parses private keys in PKCS #8, PKCS #1 (RSA) and SEC 1 (EC) format. */
public final class PrivateKeys {
    private static final String LABEL = "PRIVATE KEY";
    private static final byte[] PROBE = {'q', 'u', 'o', 'i', 'n'};

    private PrivateKeys() {}

    /**
     * Parses the private key that belongs to a certificate's public key.
     *
     * @throws BadFileException if the file has no usable private key, or if the key does not match
     */
    public static PrivateKey read(NamedFile file, byte[] bytes, PublicKey owner) throws BadFileException {
        PemBlock block = block(file, bytes);
        if (block.encrypted() || block.label().equals("ENCRYPTED PRIVATE KEY")) {
            throw new BadFileException(file, "tls: failed to parse private key: it is encrypted");
        }
        PrivateKey key = parse(file, block, owner);
        if (!isRsaPair(key, owner)) {
            requireFits(file, key, owner);
        }
        return key;
    }

    private static PemBlock block(NamedFile file, byte[] bytes) throws BadFileException {
        List<String> others = new ArrayList<>();
        for (PemBlock block : PemBlock.parse(bytes)) {
            if (block.label().endsWith(LABEL)) {
                return block;
            }
            others.add(block.label());
        }
        throw new BadFileException(
                file,
                others.isEmpty()
                        ? "tls: failed to find any PEM data in key input"
                        : "tls: failed to find PEM block with type ending in \"PRIVATE KEY\" in key input after skipping PEM blocks of the following types: "
                                + others);
    }

    private static PrivateKey parse(NamedFile file, PemBlock block, PublicKey owner) throws BadFileException {
        byte[] encoded;
        try {
            encoded = info(block, owner).getEncoded();
        } catch (IOException | IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException e) {
            throw new BadFileException(file, "tls: failed to parse private key: " + e.getMessage());
        }
        try {
            return KeyFactory.getInstance(owner.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (GeneralSecurityException e) {
            throw new BadFileException(file, "tls: private key type does not match public key type");
        }
    }

    private static PrivateKeyInfo info(PemBlock block, PublicKey owner) throws IOException {
        // As in Go, the content decides, because some programs write the wrong label. It follows a version number.
        return switch (ASN1Sequence.getInstance(block.bytes()).getObjectAt(1)) {
            case ASN1Integer _ ->
                new PrivateKeyInfo(
                        new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                        RSAPrivateKey.getInstance(block.bytes()));
            case ASN1OctetString _ -> {
                ECPrivateKey key = ECPrivateKey.getInstance(block.bytes());
                // Some keys omit the curve. In that case, take it from the certificate.
                yield new PrivateKeyInfo(
                        key.getParametersObject() == null
                                ? SubjectPublicKeyInfo.getInstance(owner.getEncoded())
                                        .getAlgorithm()
                                : new AlgorithmIdentifier(
                                        X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()),
                        key);
            }
            default -> PrivateKeyInfo.getInstance(block.bytes());
        };
    }

    /**
     * Returns true if the numbers of an RSA key prove that it signs for the public key (RFC 8017, section 3.2). A test
     * signature is much slower, because the JVM has not compiled the arithmetic yet when a member starts.
     */
    private static boolean isRsaPair(PrivateKey key, PublicKey owner) {
        if (!(key instanceof RSAPrivateCrtKey rsa
                && owner instanceof RSAPublicKey certified
                && owner.getAlgorithm().equals("RSA"))) {
            return false;
        }
        BigInteger p = rsa.getPrimeP();
        BigInteger q = rsa.getPrimeQ();
        BigInteger e = certified.getPublicExponent();
        return rsa.getModulus().equals(certified.getModulus())
                && rsa.getPublicExponent().equals(e)
                && p.multiply(q).equals(certified.getModulus())
                && areInverses(e, rsa.getPrimeExponentP(), p.subtract(BigInteger.ONE))
                && areInverses(e, rsa.getPrimeExponentQ(), q.subtract(BigInteger.ONE))
                && areInverses(q, rsa.getCrtCoefficient(), p);
    }

    private static boolean areInverses(BigInteger one, BigInteger other, BigInteger modulus) {
        return modulus.signum() > 0 && one.multiply(other).mod(modulus).equals(BigInteger.ONE);
    }

    private static void requireFits(NamedFile file, PrivateKey key, PublicKey owner) throws BadFileException {
        boolean fits;
        try {
            String algorithm = algorithm(owner);
            Signature signer = Signature.getInstance(algorithm);
            signer.initSign(key);
            signer.update(PROBE);
            byte[] signed = signer.sign();
            Signature verifier = Signature.getInstance(algorithm);
            verifier.initVerify(owner);
            verifier.update(PROBE);
            fits = verifier.verify(signed);
        } catch (GeneralSecurityException e) {
            fits = false;
        }
        if (!fits) {
            throw new BadFileException(file, "tls: private key does not match public key");
        }
    }

    private static String algorithm(PublicKey key) throws GeneralSecurityException {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            case "EdDSA" -> "EdDSA";
            default ->
                throw new GeneralSecurityException(
                        "keys of type " + key.getAlgorithm() + " cannot be used for signing");
        };
    }
}
