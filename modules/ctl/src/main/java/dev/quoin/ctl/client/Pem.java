package dev.quoin.ctl.client;

import dev.quoin.api.internal.Pkcs8;
import dev.quoin.api.support.PemBlock;
import dev.quoin.ctl.text.NativeText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;

/** Reads certificates and private keys in the PEM formats that are used with etcd. */
final class Pem {
    private Pem() {}

    private static List<PemBlock> blocks(String file) throws TlsException {
        try {
            return PemBlock.parse(Files.readAllBytes(Path.of(NativeText.of(file))));
        } catch (NoSuchFileException e) {
            throw new TlsException("open " + file + ": no such file or directory");
        } catch (AccessDeniedException e) {
            throw new TlsException("open " + file + ": permission denied");
        } catch (IOException e) {
            throw new TlsException(
                    "read " + file + ": " + (Files.isDirectory(Path.of(NativeText.of(file))) ? "is a directory" : e));
        }
    }

    /** Returns the certificates in a file, in file order. */
    static List<X509Certificate> certificates(String file) throws TlsException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemBlock block : blocks(file)) {
            if (block.isCertificate()) {
                certificates.add(certificate(file, block));
            }
        }
        return certificates;
    }

    private static X509Certificate certificate(String file, PemBlock block) throws TlsException {
        try {
            return block.certificate();
        } catch (GeneralSecurityException e) {
            throw new TlsException("x509: malformed certificate in " + file + ": " + e.getMessage());
        }
    }

    /** Returns the private key in a file, which may be in PKCS #8, PKCS #1 or SEC 1 format. */
    static PrivateKey privateKey(String file) throws TlsException {
        for (PemBlock block : blocks(file)) {
            switch (block.label()) {
                case "PRIVATE KEY" -> {
                    return key(block.bytes());
                }
                case "RSA PRIVATE KEY" -> {
                    return key(Pkcs8.ofRsa(block.bytes()));
                }
                case "EC PRIVATE KEY" -> {
                    byte[] pkcs8 = Pkcs8.ofEc(block.bytes());
                    if (pkcs8 == null) {
                        throw new TlsException("tls: failed to parse private key: it names no curve");
                    }
                    return key(pkcs8);
                }
                default -> {}
            }
        }
        throw new TlsException("tls: failed to find any PEM data in key input");
    }

    private static PrivateKey key(byte[] pkcs8) throws TlsException {
        for (String algorithm : List.of("RSA", "EC", "Ed25519")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (GeneralSecurityException e) {
                // Try the next algorithm.
            }
        }
        throw new TlsException("tls: failed to parse private key");
    }
}
