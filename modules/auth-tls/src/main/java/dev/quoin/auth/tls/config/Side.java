package dev.quoin.auth.tls.config;

import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import java.util.List;

/**
 * The TLS configuration of either the client side or the peer side of a member.
 *
 * @param own the certificate for incoming connections
 * @param dialling the certificate for outgoing connections, or empty to use {@code own}
 * @param trusted the CA file; with an empty path, the system's CAs verify servers, and no CA verifies clients
 * @param revoked the certificate revocation list; an empty path means none
 * @param certAuth true if incoming connections must present a certificate
 * @param commonNames the allowed common names, or empty to allow any
 * @param hostNames the allowed hosts, or empty to allow any; a certificate must be valid for at least one of them
 * @param checkOrigin true if incoming connections must come from an address that their certificate is valid for
 * @param auto true to generate a self-signed certificate if none is configured
 */
public record Side(
        Pair own,
        Pair dialling,
        NamedFile trusted,
        NamedFile revoked,
        boolean certAuth,
        List<String> commonNames,
        List<String> hostNames,
        boolean checkOrigin,
        boolean auto) {
    /** A file path and the flag that set it. */
    public record NamedFile(String flag, String path) {
        /** Returns true if the path is set. */
        public boolean isGiven() {
            return !path.isEmpty();
        }

        static NamedFile of(ConfigValues values, String key) {
            return new NamedFile("--" + key, values.text(key));
        }
    }

    /** A certificate file and its private key file. */
    public record Pair(NamedFile certificate, NamedFile key) {
        /** Returns true if either file is set. */
        public boolean isGiven() {
            return certificate.isGiven() || key.isGiven();
        }
    }

    /** Reads the client-side configuration. */
    public static Side clients(ConfigValues values) {
        return of(values, "", "client-cert-auth", "client-", true);
    }

    /** Reads the peer-side configuration. */
    public static Side peers(ConfigValues values) {
        return of(values, "peer-", "peer-client-cert-auth", "peer-", !values.flag("peer-skip-client-san-verification"));
    }

    private static Side of(ConfigValues values, String prefix, String certAuth, String limits, boolean checkOrigin) {
        return new Side(
                pair(values, prefix),
                pair(values, prefix + "client-"),
                NamedFile.of(values, prefix + "trusted-ca-file"),
                NamedFile.of(values, limits + "crl-file"),
                values.flag(certAuth),
                values.list(limits + "cert-allowed-cn"),
                values.list(limits + "cert-allowed-hostname"),
                checkOrigin,
                values.flag(prefix + "auto-tls"));
    }

    private static Pair pair(ConfigValues values, String prefix) {
        return new Pair(NamedFile.of(values, prefix + "cert-file"), NamedFile.of(values, prefix + "key-file"));
    }

    /**
     * Checks that the settings are consistent.
     *
     * @throws ConfigException with etcd's error text if they are not
     */
    public void check() {
        // As in etcd, the other settings are unused without a certificate.
        if (!own.isGiven() && !auto) {
            return;
        }
        if (own.certificate().isGiven() != own.key().isGiven()) {
            throw new ConfigException("KeyFile and CertFile must both be present[key: "
                    + own.key().path() + ", cert: " + own.certificate().path() + "] ("
                    + own.key().flag() + ", "
                    + own.certificate().flag() + ")");
        }
        if (dialling.certificate().isGiven() != dialling.key().isGiven()) {
            throw new ConfigException("ClientKeyFile and ClientCertFile must both be present or both absent: key: "
                    + dialling.key().path() + ", cert: "
                    + dialling.certificate().path() + "] ("
                    + dialling.key().flag() + ", " + dialling.certificate().flag() + ")");
        }
        if (!commonNames.isEmpty() && !hostNames.isEmpty()) {
            throw new ConfigException("AllowedCNs and AllowedHostnames are mutually exclusive (cns="
                    + quoted(commonNames) + ", hostnames=" + quoted(hostNames) + ")");
        }
    }

    /** Returns the client certificate requirement. As in etcd, a CA file alone makes certificates mandatory. */
    public ClientCertificates wanted() {
        return certAuth || trusted.isGiven() ? ClientCertificates.REQUIRED : ClientCertificates.NONE;
    }

    /**
     * Returns a configuration that uses a self-signed certificate. With this configuration, the member neither requests
     * client certificates nor verifies servers.
     */
    public Side withSelfSigned(NamedFile certificate, NamedFile key) {
        Pair made = new Pair(certificate, key);
        NamedFile none = new NamedFile("", "");
        return new Side(made, made, none, none, false, List.of(), List.of(), false, true);
    }

    /** Returns a copy with auto TLS disabled. */
    public Side withoutAuto() {
        return new Side(own, dialling, trusted, revoked, certAuth, commonNames, hostNames, checkOrigin, false);
    }

    private static String quoted(List<String> texts) {
        return "[\"" + String.join("\" \"", texts) + "\"]";
    }
}
