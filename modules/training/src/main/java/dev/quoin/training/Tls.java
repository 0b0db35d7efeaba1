package dev.quoin.training;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.Writer;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Mutual TLS for the training cluster, with one temporary RSA certificate in every role. A CA signs it, because a
 * member builds no certification path for a certificate that it trusts directly. The members do not use
 * {@code --auto-tls}, because that would train the generation of certificates and omit their verification. This class
 * needs the libraries in {@code plugins/tls}.
 */
record Tls(Path ca, Path certificate, Path key, SslContext client) {
    private static final X500Name CA_NAME = new X500Name("CN=training-ca");

    /** Writes a new key, its certificate and the CA's certificate to a new directory. */
    static Tls create(Path directory) throws IOException {
        Path ca = Files.createDirectory(directory).resolve("ca.crt");
        Path certificate = directory.resolve("training.crt");
        Path key = directory.resolve("training.key");
        KeyPair pair;
        X509Certificate root;
        X509Certificate signed;
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            KeyPair issuer = generator.generateKeyPair();
            pair = generator.generateKeyPair();
            root = issue(issuer, issuer);
            signed = issue(pair, issuer);
            write(ca, root);
            write(certificate, signed);
            write(key, pair.getPrivate());
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IOException("make-cache: cannot generate a certificate: " + e, e);
        }
        SslContext client = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(root)
                .keyManager(pair.getPrivate(), signed)
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2))
                .build();
        return new Tls(ca, certificate, key, client);
    }

    /** Returns the flags that make a member require this certificate from clients and peers. */
    List<String> flags() {
        return Stream.of("--", "--peer-")
                .flatMap(side -> Stream.of(
                        side + "cert-file=" + certificate,
                        side + "key-file=" + key,
                        side + "trusted-ca-file=" + ca,
                        side + "client-cert-auth"))
                .toList();
    }

    /** Returns the flags that make quoinctl present this certificate and trust its CA. */
    List<String> clientFlags() {
        return List.of("--cert=" + certificate, "--key=" + key, "--cacert=" + ca);
    }

    /** Returns the TLS handler for a client's connection to a port. */
    ChannelHandler handler(Channel channel, int port) {
        return client.newHandler(channel.alloc(), Member.HOST, port);
    }

    /** Returns a certificate with the extensions that kubeadm sets. It is a CA's if the subject is the issuer. */
    private static X509Certificate issue(KeyPair subject, KeyPair issuer)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        boolean isCa = subject.equals(issuer);
        Instant now = Instant.now();
        JcaX509ExtensionUtils keyIds = new JcaX509ExtensionUtils();
        int usage = KeyUsage.digitalSignature | KeyUsage.keyEncipherment | (isCa ? KeyUsage.keyCertSign : 0);
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                        CA_NAME,
                        isCa ? BigInteger.ONE : BigInteger.TWO,
                        Date.from(now.minus(Duration.ofDays(1))),
                        Date.from(now.plus(Duration.ofDays(1))),
                        isCa ? CA_NAME : new X500Name("CN=training"),
                        subject.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(isCa))
                .addExtension(Extension.keyUsage, true, new KeyUsage(usage));
        if (isCa) {
            builder.addExtension(
                    Extension.subjectKeyIdentifier, false, keyIds.createSubjectKeyIdentifier(subject.getPublic()));
        } else {
            KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
            GeneralName[] names = {
                new GeneralName(GeneralName.dNSName, "localhost"), new GeneralName(GeneralName.iPAddress, Member.HOST)
            };
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                    .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            keyIds.createAuthorityKeyIdentifier(issuer.getPublic()));
        }
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withRSA").build(issuer.getPrivate())));
    }

    private static void write(Path file, Object content) throws IOException {
        try (Writer text = Files.newBufferedWriter(file);
                JcaPEMWriter pem = new JcaPEMWriter(text)) {
            pem.writeObject(content);
        }
    }
}
