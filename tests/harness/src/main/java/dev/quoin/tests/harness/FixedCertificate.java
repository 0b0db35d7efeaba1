package dev.quoin.tests.harness;

import dev.quoin.testkit.auth.IssuedCertificate;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A key manager that always presents the same certificate. Java's default key manager would withhold a certificate that
 * it expects the server to reject.
 */
final class FixedCertificate extends X509ExtendedKeyManager {
    private static final String ALIAS = "own";

    private final IssuedCertificate issued;

    FixedCertificate(IssuedCertificate issued) {
        this.issued = issued;
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        return ALIAS;
    }

    @Override
    public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
        return ALIAS;
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        return ALIAS;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return issued.chain();
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return issued.key();
    }
}
