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
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Mutual TLS for the training cluster, with one temporary, self-signed RSA certificate in every role. The members do
 * not use {@code --auto-tls}, because that would train the generation of certificates and omit their verification. This
 * class needs the libraries in {@code plugins/tls}.
 */
record Tls(Path certificate, Path key, SslContext client) {
    /** Writes a new key and its certificate to a new directory. */
    static Tls create(Path directory) throws IOException {
        Path certificate = Files.createDirectory(directory).resolve("training.crt");
        Path key = directory.resolve("training.key");
        KeyPair pair;
        X509Certificate signed;
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            pair = generator.generateKeyPair();
            signed = new JcaX509CertificateConverter().getCertificate(selfSigned(pair));
            write(certificate, signed);
            write(key, pair.getPrivate());
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IOException("make-cache: cannot generate a certificate: " + e, e);
        }
        SslContext client = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(signed)
                .keyManager(pair.getPrivate(), signed)
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2))
                .build();
        return new Tls(certificate, key, client);
    }

    /** Returns the flags that make a member require this certificate from clients and peers. */
    List<String> flags() {
        return Stream.of("--", "--peer-")
                .flatMap(side -> Stream.of(
                        side + "cert-file=" + certificate,
                        side + "key-file=" + key,
                        side + "trusted-ca-file=" + certificate,
                        side + "client-cert-auth"))
                .toList();
    }

    /** Returns the flags that make quoinctl present and trust this certificate. */
    List<String> clientFlags() {
        return List.of("--cert=" + certificate, "--key=" + key, "--cacert=" + certificate);
    }

    /** Returns the TLS handler for a client's connection to a port. */
    ChannelHandler handler(Channel channel, int port) {
        return client.newHandler(channel.alloc(), Member.HOST, port);
    }

    private static X509CertificateHolder selfSigned(KeyPair pair) throws IOException, OperatorCreationException {
        X500Name name = new X500Name("CN=training");
        Instant now = Instant.now();
        return new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(now.minus(Duration.ofDays(1))),
                        Date.from(now.plus(Duration.ofDays(1))),
                        name,
                        pair.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(GeneralName.iPAddress, Member.HOST)))
                .build(new JcaContentSignerBuilder("SHA256withRSA").build(pair.getPrivate()));
    }

    private static void write(Path file, Object content) throws IOException {
        try (Writer text = Files.newBufferedWriter(file);
                JcaPEMWriter pem = new JcaPEMWriter(text)) {
            pem.writeObject(content);
        }
    }
}
