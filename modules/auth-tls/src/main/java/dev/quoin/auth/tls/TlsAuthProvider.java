package dev.quoin.auth.tls;

import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.TlsRules;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.transport.ListenUrl;
import dev.quoin.auth.tls.config.GoNames;
import dev.quoin.auth.tls.config.Side;
import dev.quoin.auth.tls.config.TlsKeys;
import dev.quoin.auth.tls.material.MaterialSource;
import dev.quoin.auth.tls.pem.BadFileException;
import dev.quoin.auth.tls.self.SelfSigned;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Provides certificate authentication, configured with etcd's flags. */
public final class TlsAuthProvider implements AuthProvider {
    private static final Logger LOG = LoggerFactory.getLogger(TlsAuthProvider.class);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(10);

    public TlsAuthProvider() {}

    @Override
    public String name() {
        return "tls";
    }

    @Override
    public String description() {
        return "TLS with automatically reloaded certificate files. A certificate's common name is the user name.";
    }

    @Override
    public ConfigSpec configSpec() {
        return TlsKeys.spec();
    }

    @Override
    public Authenticator open(ConfigValues config, AuthContext context) {
        if (config.flag("accept-legacy")) {
            throw new ConfigException(
                    "--tls-accept-legacy was removed: issue the outdated certificates again, and unset it"
                            + " (docs/security.md)");
        }
        Side clients = Side.clients(config);
        Side peers = Side.peers(config);
        peers.check();
        requireCaFile(clients, "--", context.clientUrls());
        requireCaFile(peers, "--peer-", context.peerUrls());
        TlsRules rules = GoNames.rules(config);
        Duration interval = config.duration("reload-interval");
        if (interval.compareTo(MIN_INTERVAL) < 0) {
            throw new ConfigException("--tls-reload-interval must be at least 10ms");
        }
        try {
            MaterialSource forClients = clientSource(clients, rules, config, context);
            MaterialSource forPeers = source(
                    "peer", withAutoTls(peers, "peer-auto-tls", context.peerUrls(), config, context), rules, context);
            if (forPeers != null && context.peerUrls().stream().anyMatch(ListenUrl::isTls)) {
                // Without a CA file, the first dial would read the system's CAs on the event loop.
                forPeers.current().servers().getAcceptedIssuers();
            }
            return new TlsAuthenticator(forClients, forPeers, clients, peers, context.host(), interval);
        } catch (BadFileException e) {
            throw new ConfigException(e.getMessage());
        }
    }

    /**
     * Refuses a TLS port that is to require certificates, and has no CA for them. etcd then admits the certificates of
     * all the system's CAs, and with a self-signed certificate it asks for none.
     */
    private static void requireCaFile(Side side, String prefix, List<URI> urls) {
        if (!side.certAuth() || urls.stream().noneMatch(ListenUrl::isTls)) {
            return;
        }
        String flag = prefix + "client-cert-auth";
        if (side.auto() && !side.own().isGiven()) {
            throw new ConfigException(
                    flag + " has no effect with " + prefix + "auto-tls, which admits everyone: set " + prefix
                            + "cert-file, " + prefix + "key-file and " + prefix + "trusted-ca-file, or remove " + flag);
        }
        if (side.own().isGiven() && !side.trusted().isGiven()) {
            throw new ConfigException(flag + " needs " + side.trusted().flag()
                    + ": name the file of the CA that signs the certificates to admit");
        }
    }

    /** As in etcd, unusable client files do not stop a member whose client URLs are all plaintext. */
    private static @Nullable MaterialSource clientSource(
            Side side, TlsRules rules, ConfigValues config, AuthContext context) throws BadFileException {
        try {
            side.check();
            return source(
                    "client", withAutoTls(side, "auto-tls", context.clientUrls(), config, context), rules, context);
        } catch (BadFileException | ConfigException e) {
            if (side.auto()
                    || context.clientUrls().isEmpty()
                    || context.clientUrls().stream().anyMatch(ListenUrl::isTls)) {
                throw e;
            }
            LOG.atWarn()
                    .addKeyValue("error", e.getMessage())
                    .log("ignoring unusable TLS files for clients, because no client URL uses TLS");
            return null;
        }
    }

    private static @Nullable MaterialSource source(String name, Side side, TlsRules rules, AuthContext context)
            throws BadFileException {
        return side.own().isGiven() ? new MaterialSource(name, side, rules, context.host()) : null;
    }

    /**
     * Adds a self-signed certificate to {@code side} if auto TLS is enabled and no certificate is configured, and
     * returns the result. {@code side} is either the client or the peer TLS configuration.
     */
    private static Side withAutoTls(Side side, String flag, List<URI> urls, ConfigValues config, AuthContext context)
            throws BadFileException {
        if (!side.auto()) {
            return side;
        }
        String name = flag.startsWith("peer") ? "peer" : "client";
        if (side.own().isGiven()) {
            LOG.warn("ignoring {} auto TLS since certs given", name);
            return side.withoutAuto();
        }
        long years = config.number("self-signed-cert-validity");
        if (years <= 0) {
            throw new ConfigException("selfSignedCertValidity is invalid,it should be greater than 0 (set to " + years
                    + " by --self-signed-cert-validity)");
        }
        Instant now = Instant.ofEpochMilli(context.host().clock().wallMillis());
        return new SelfSigned(
                        "--" + flag, context.dataDirectory().resolve("fixtures").resolve(name))
                .of(side, urls, years, now);
    }
}
