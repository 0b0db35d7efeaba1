package dev.quoin.tests.security.certificates;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v1CertificateBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The mutable contents of one certificate. Unlike the test kit's authority, it can produce invalid certificates. */
final class Template {
    X500Name subject;
    String keyOwner;
    KeyType keyType = KeyType.P_256;
    long serial = 1;
    int firstDay = -10;
    int lastDay = 10;
    String hash = "SHA256";
    int pssSaltBytes;
    boolean version1;
    boolean namesIssuerKey = true;
    boolean namesIssuerSerial;
    Template issuer = this;

    private final Map<ASN1ObjectIdentifier, Extension> extensions = new LinkedHashMap<>();

    Template(String role, int number) {
        subject = new X500Name("CN=" + role + " " + number);
        keyOwner = role;
    }

    static Template authority(String role, int number) {
        return new Template(role, number)
                .with(Extension.basicConstraints, true, new BasicConstraints(true))
                .usage(KeyUsage.keyCertSign | KeyUsage.cRLSign);
    }

    Template with(ASN1ObjectIdentifier id, boolean critical, ASN1Encodable value) {
        try {
            extensions.put(id, Extension.create(id, critical, value));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Template without(ASN1ObjectIdentifier id) {
        extensions.remove(id);
        return this;
    }

    Template usage(int bits) {
        return with(Extension.keyUsage, true, new KeyUsage(bits));
    }

    Template purposes(KeyPurposeId... purposes) {
        return with(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
    }

    Template names(String... names) {
        return with(
                Extension.subjectAlternativeName,
                subject.size() == 0,
                new GeneralNames(Stream.of(names).map(Template::name).toArray(GeneralName[]::new)));
    }

    Template permitting(String... names) {
        return with(Extension.nameConstraints, true, new NameConstraints(subtrees(names), null));
    }

    Template excluding(String... names) {
        return with(Extension.nameConstraints, true, new NameConstraints(null, subtrees(names)));
    }

    private static GeneralSubtree[] subtrees(String... names) {
        return Stream.of(names).map(Template::name).map(GeneralSubtree::new).toArray(GeneralSubtree[]::new);
    }

    /** Infers the type of a name. A domain after {@code @} or {@code :} constrains mailboxes or URIs. */
    private static GeneralName name(String text) {
        if (text.contains("@")) {
            return new GeneralName(GeneralName.rfc822Name, text.replaceFirst("^@", ""));
        }
        if (text.contains(":")) {
            return new GeneralName(GeneralName.uniformResourceIdentifier, text.replaceFirst("^:", ""));
        }
        if (text.contains("=")) {
            return new GeneralName(new X500Name(text));
        }
        return new GeneralName(text.matches("[0-9./]+") ? GeneralName.iPAddress : GeneralName.dNSName, text);
    }

    boolean needsJavaTls() {
        Extension usage = extensions.get(Extension.keyUsage);
        return usage != null && !KeyUsage.getInstance(usage.getParsedValue()).hasUsages(KeyUsage.digitalSignature);
    }

    /** Returns the signed certificate in PEM format. */
    String sign() {
        BigInteger number = BigInteger.valueOf(serial);
        try {
            if (version1) {
                return pem(
                        "CERTIFICATE",
                        new X509v1CertificateBuilder(
                                        issuer.subject, number, day(firstDay), day(lastDay), subject, publicKey())
                                .build(signer())
                                .getEncoded());
            }
            X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                    issuer.subject, number, day(firstDay), day(lastDay), subject, publicKey());
            for (Extension extension : extensions.values()) {
                builder.addExtension(extension);
            }
            if (namesIssuerKey) {
                builder.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId()));
                builder.addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        namesIssuerSerial
                                ? new AuthorityKeyIdentifier(
                                        issuer.keyId(),
                                        new GeneralNames(new GeneralName(issuer.issuer.subject)),
                                        BigInteger.valueOf(issuer.serial))
                                : new AuthorityKeyIdentifier(issuer.keyId()));
            }
            return pem("CERTIFICATE", builder.build(signer()).getEncoded());
        } catch (IOException | OperatorCreationException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the private key in PEM format: PKCS #1 for RSA, as most issuers write it, and otherwise PKCS #8. */
    String privateKey() throws IOException {
        byte[] pkcs8 = keyType.of(keyOwner).getPrivate().getEncoded();
        return keyType.algorithm.equals("RSA")
                ? pem(
                        "RSA PRIVATE KEY",
                        PrivateKeyInfo.getInstance(pkcs8).getPrivateKey().getOctets())
                : pem("PRIVATE KEY", pkcs8);
    }

    private ContentSigner signer() throws OperatorCreationException {
        JcaContentSignerBuilder builder = switch (issuer.keyType.algorithm) {
            case "RSA" ->
                pssSaltBytes == 0
                        ? new JcaContentSignerBuilder(hash + "withRSA")
                        : new JcaContentSignerBuilder(
                                        "RSASSA-PSS",
                                        new PSSParameterSpec(
                                                "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, pssSaltBytes, 1))
                                .setProvider(new BouncyCastleProvider());
            case "EC" -> new JcaContentSignerBuilder(hash + "withECDSA");
            default -> new JcaContentSignerBuilder(issuer.keyType.algorithm);
        };
        return builder.build(issuer.keyType.of(issuer.keyOwner).getPrivate());
    }

    private SubjectPublicKeyInfo publicKey() {
        return SubjectPublicKeyInfo.getInstance(keyType.of(keyOwner).getPublic().getEncoded());
    }

    private byte[] keyId() {
        return new BcX509ExtensionUtils()
                .createSubjectKeyIdentifier(publicKey())
                .getKeyIdentifier();
    }

    private static Date day(int fromToday) {
        return Date.from(Instant.now().plus(Duration.ofDays(fromToday)));
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der) + "\n-----END " + label + "-----\n";
    }
}
