package dev.quoin.auth.tls.check;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v1CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate that is valid until a test changes one of its properties. */
final class Draft {
    private final Map<ASN1ObjectIdentifier, ASN1Encodable> extensions = new LinkedHashMap<>();

    String name;
    BigInteger serial;
    boolean isVersion1;
    KeyPair keys = keys("EC", 256);
    String signature = "SHA256withECDSA";
    Instant notBefore = Instant.now().minus(Duration.ofDays(2));
    Instant notAfter = Instant.now().plus(Duration.ofDays(2));

    Draft(String name, int serial) {
        this.name = name;
        this.serial = BigInteger.valueOf(serial);
    }

    static KeyPair keys(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sets a critical extension. */
    Draft with(ASN1ObjectIdentifier type, ASN1Encodable value) {
        extensions.put(type, value);
        return this;
    }

    Draft authority() {
        return with(Extension.basicConstraints, new BasicConstraints(true));
    }

    Draft hosts(String... hosts) {
        GeneralName[] names = Stream.of(hosts)
                .map(host -> new GeneralName(GeneralName.dNSName, host))
                .toArray(GeneralName[]::new);
        return with(Extension.subjectAlternativeName, new GeneralNames(names));
    }

    X509Certificate signedBy(Draft issuer) throws GeneralSecurityException, IOException, OperatorCreationException {
        ContentSigner signer = new JcaContentSignerBuilder(signature).build(issuer.keys.getPrivate());
        if (isVersion1) {
            return new JcaX509CertificateConverter()
                    .getCertificate(new JcaX509v1CertificateBuilder(
                                    new X500Name("CN=" + issuer.name),
                                    serial,
                                    Date.from(notBefore),
                                    Date.from(notAfter),
                                    new X500Name("CN=" + name),
                                    keys.getPublic())
                            .build(signer));
        }
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                new X500Name("CN=" + issuer.name),
                serial,
                Date.from(notBefore),
                Date.from(notAfter),
                new X500Name("CN=" + name),
                keys.getPublic());
        for (var extension : extensions.entrySet()) {
            builder.addExtension(extension.getKey(), true, extension.getValue());
        }
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    }
}
