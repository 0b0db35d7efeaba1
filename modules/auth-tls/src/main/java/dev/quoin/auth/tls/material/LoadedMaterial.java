package dev.quoin.auth.tls.material;

import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TlsRules;
import dev.quoin.api.auth.Trust;
import dev.quoin.api.support.EtcdTrust;
import dev.quoin.auth.tls.check.AnyServer;
import dev.quoin.auth.tls.check.CertificateRules;
import dev.quoin.auth.tls.check.CheckedTrust;
import dev.quoin.auth.tls.config.Side;
import dev.quoin.auth.tls.pem.BadFileException;
import dev.quoin.auth.tls.pem.KeyKinds;
import dev.quoin.auth.tls.pem.PemFile;
import dev.quoin.auth.tls.pem.RevocationLists;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * TLS material together with the file contents from which it was built.
 *
 * @param authorities all CAs in the CA file, including those outside their validity period
 * @param valid the CAs that were valid when the material was built; only these are trusted. If none was valid, the
 *     material has all CAs. It checks their validity in each handshake, so it refuses every certificate for now
 */
record LoadedMaterial(
        TlsMaterial material, FileSet files, List<X509Certificate> authorities, List<X509Certificate> valid) {
    /**
     * Builds TLS material from the file contents.
     *
     * @throws BadFileException if a file is invalid
     */
    static LoadedMaterial of(Side side, TlsRules rules, FileSet files, Instant now, long version)
            throws BadFileException {
        CertifiedKey own = pair(side.own(), files);
        CertifiedKey dialling = side.dialling().isGiven() ? pair(side.dialling(), files) : own;
        List<X509Certificate> authorities =
                side.trusted().isGiven() ? PemFile.certificates(side.trusted(), files.of(side.trusted())) : List.of();
        List<X509Certificate> valid = validAt(authorities, now);
        List<X509Certificate> anchors = valid.isEmpty() ? authorities : valid;
        CertificateRules limits = new CertificateRules(side.commonNames(), side.hostNames(), revoked(side, files));
        X509ExtendedTrustManager servers = side.auto()
                ? new AnyServer()
                : new CheckedTrust(side.trusted().isGiven() ? () -> anchors : Trust::systemAuthorities, limits);
        // The system's CAs verify only servers. They would admit the clients of every public CA.
        X509ExtendedTrustManager clients =
                side.auto() || side.trusted().isGiven() ? servers : new CheckedTrust(List.of(), limits);
        return new LoadedMaterial(
                new TlsMaterial(own, dialling, side.wanted(), clients, servers, rules, version),
                files,
                authorities,
                valid);
    }

    /** Returns true if the CA file had no valid CA when the material was built. */
    boolean lacksValidCa() {
        return valid.isEmpty() && !authorities.isEmpty();
    }

    /** Returns the earliest expiry time among the member's own certificates and the trusted CAs. */
    Instant notAfter() {
        return Stream.of(material.own().chain(), material.dialling().chain(), valid.isEmpty() ? authorities : valid)
                .flatMap(List::stream)
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    static List<X509Certificate> validAt(List<X509Certificate> authorities, Instant now) {
        return authorities.stream().filter(authority -> isValid(authority, now)).toList();
    }

    static boolean isValid(X509Certificate certificate, Instant now) {
        return !now.isBefore(certificate.getNotBefore().toInstant())
                && !now.isAfter(certificate.getNotAfter().toInstant());
    }

    /** Returns Go's expiry message without the current time, so that the same error always has the same text. */
    static String expiryMessage(X509Certificate certificate) {
        return "x509: certificate has expired or is not yet valid: it is valid from "
                + certificate.getNotBefore().toInstant() + " to "
                + certificate.getNotAfter().toInstant();
    }

    private static CertifiedKey pair(Side.Pair pair, FileSet files) throws BadFileException {
        List<X509Certificate> chain = PemFile.certificates(pair.certificate(), files.of(pair.certificate()));
        KeyKinds.requireServable(pair.certificate(), chain.getFirst());
        // No Go client can parse such a chain.
        if (chain.stream().anyMatch(certificate -> certificate.getSerialNumber().signum() < 0)) {
            throw new BadFileException(pair.certificate(), "x509: negative serial number; " + EtcdTrust.LEGACY_REMEDY);
        }
        return new CertifiedKey(
                chain,
                PemFile.privateKey(
                        pair.key(), files.of(pair.key()), chain.getFirst().getPublicKey()));
    }

    private static Set<BigInteger> revoked(Side side, FileSet files) throws BadFileException {
        return side.revoked().isGiven() ? RevocationLists.read(side.revoked(), files.of(side.revoked())) : Set.of();
    }
}
