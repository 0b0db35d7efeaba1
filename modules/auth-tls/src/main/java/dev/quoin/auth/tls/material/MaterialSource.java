package dev.quoin.auth.tls.material;

import dev.quoin.api.auth.Authenticator.Listener;
import dev.quoin.api.auth.TlsCheck;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TlsRules;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.auth.tls.config.Side;
import dev.quoin.auth.tls.pem.BadFileException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds and reloads the TLS material of either the client side or the peer side. Any thread may call {@link #current}.
 * Calls to {@link #poll} must not overlap.
 *
 * <p>The files are not replaced atomically. New material is therefore loaded only if two consecutive polls find the
 * same contents, those contents are complete and consistent, and a handshake with them succeeds. Until then, the old
 * material stays in use.
 */
public final class MaterialSource {
    private static final Logger LOG = LoggerFactory.getLogger(MaterialSource.class);

    private final String name;
    private final Side side;
    private final TlsRules rules;
    private final Clock clock;
    private final Meters.Counter reloads;
    private volatile LoadedMaterial current;
    private volatile @Nullable String fault;
    private @Nullable FileSet seen;
    private @Nullable FileSet seenTrust;
    private volatile @Nullable Trial trial;

    /** The member's check, and the listeners that serve this material. */
    private record Trial(TlsCheck check, List<Listener> listeners) {}

    /**
     * Loads the initial material.
     *
     * @param name the name of the side, for log messages
     * @throws BadFileException if a file is unusable
     */
    public MaterialSource(String name, Side side, TlsRules rules, Host host) throws BadFileException {
        this.name = name;
        this.side = side;
        this.rules = rules;
        clock = host.clock();
        current = LoadedMaterial.of(side, rules, FileSet.read(side), now(), 1);
        warnOfTimes(current);
        Label listener = new Label("listener", name);
        Meters meters = host.meters();
        meters.gauge(
                "quoin_tls_certificate_not_after_seconds",
                "Earliest expiry time of the certificates in use, in seconds since the Unix epoch.",
                () -> current.notAfter().getEpochSecond(),
                listener);
        meters.gauge(
                "quoin_tls_files_faulty",
                "1 if changed TLS files failed to load and the previous ones are still in use, otherwise 0.",
                () -> fault == null ? 0 : 1,
                listener);
        reloads =
                meters.counter("quoin_tls_reloads_total", "The total number of successful TLS file reloads.", listener);
    }

    /** Returns the material that listeners currently use. */
    public TlsMaterial current() {
        return current.material();
    }

    /** Requires changed files to pass a check for each of the listeners. Any thread may call this method. */
    public void checkReloadsWith(TlsCheck check, List<Listener> listeners) {
        trial = new Trial(check, listeners);
    }

    /** Polls the files. Returns true if they are changing and should be polled again soon. */
    public boolean poll() {
        try {
            return compare(FileSet.read(side));
        } catch (BadFileException e) {
            seen = null;
            report(e.getMessage());
            pollTrust();
            return false;
        }
    }

    private boolean compare(FileSet found) throws BadFileException {
        boolean same = found.isSameAs(current.files());
        if (same && validCasUnchanged()) {
            seen = null;
            settled();
            return false;
        }
        if (!same && (seen == null || !found.isSameAs(seen))) {
            seen = found;
            return true;
        }
        take(found, same);
        return false;
    }

    /** Loads the CAs and revocation lists alone, so that a refused certificate does not delay a revocation. */
    private void pollTrust() {
        FileSet before = seenTrust;
        seenTrust = null;
        try {
            FileSet mixed = FileSet.readTrust(side).withPairsOf(current.files(), side);
            seenTrust = mixed;
            if (before == null || !mixed.isSameAs(before) || mixed.isSameAs(current.files()) && validCasUnchanged()) {
                return;
            }
            LoadedMaterial fresh = reload(mixed);
            requireHandshake(fresh.material());
            current = fresh;
            LOG.atInfo().addKeyValue("listener", name).log("loaded only the CA certificates and revocation lists");
        } catch (BadFileException e) {
            // The caller has reported a fault, and reports this one when no other file is at fault.
            LOG.debug("cannot load the CA certificates and revocation lists: {}", e.getMessage());
        }
    }

    /**
     * Returns true if the set of valid CAs is unchanged since the material was built. Also returns true if no CA is
     * valid. The current material then stays in use, so that clients get an error that says so.
     */
    private boolean validCasUnchanged() {
        List<X509Certificate> valid = LoadedMaterial.validAt(current.authorities(), now());
        return valid.isEmpty() || valid.equals(current.valid());
    }

    /** Unlike a start, a reload needs a valid CA, because the previous material can stay in use. */
    private LoadedMaterial reload(FileSet found) throws BadFileException {
        LoadedMaterial fresh =
                LoadedMaterial.of(side, rules, found, now(), current.material().version() + 1);
        if (fresh.lacksValidCa()) {
            throw new BadFileException(
                    side.trusted(),
                    LoadedMaterial.expiryMessage(fresh.authorities().getFirst()));
        }
        return fresh;
    }

    private void take(FileSet found, boolean sameFiles) throws BadFileException {
        LoadedMaterial fresh = reload(found);
        X509Certificate own = fresh.material().own().chain().getFirst();
        if (!sameFiles && !LoadedMaterial.isValid(own, now())) {
            throw new BadFileException(side.own().certificate(), LoadedMaterial.expiryMessage(own));
        }
        if (!sameFiles) {
            requireHandshake(fresh.material());
        }
        current = fresh;
        fault = null;
        reloads.increment();
        LOG.atInfo()
                .addKeyValue("listener", name)
                .addKeyValue("cert-file", side.own().certificate().path())
                .addKeyValue("serial", own.getSerialNumber().toString(16))
                .addKeyValue("not-after", own.getNotAfter().toInstant())
                .addKeyValue("version", fresh.material().version())
                .log("loaded new TLS certificates; open connections keep the previous ones");
    }

    private void requireHandshake(TlsMaterial material) throws BadFileException {
        Trial required = trial;
        if (required == null) {
            return;
        }
        try {
            for (Listener listener : required.listeners()) {
                required.check().verify(listener, material);
            }
        } catch (SSLException e) {
            throw new BadFileException(side.own().certificate(), String.valueOf(e.getMessage()));
        }
    }

    /** Logs an error, unless it is the same as the previous one. */
    private void report(String what) {
        if (!what.equals(fault)) {
            fault = what;
            LOG.atError()
                    .addKeyValue("listener", name)
                    .addKeyValue("error", what)
                    .log("cannot load changed TLS files; the previous certificates stay in use");
        }
    }

    private void settled() {
        if (fault != null) {
            fault = null;
            LOG.atInfo().addKeyValue("listener", name).log("TLS files match the certificates in use again");
        }
    }

    private void warnOfTimes(LoadedMaterial first) {
        X509Certificate own = first.material().own().chain().getFirst();
        if (!LoadedMaterial.isValid(own, now())) {
            LOG.atWarn()
                    .addKeyValue("cert-file", side.own().certificate().path())
                    .addKeyValue("error", LoadedMaterial.expiryMessage(own))
                    .log("certificate has expired or is not valid yet; clients that verify it will not connect");
        }
        if (first.lacksValidCa()) {
            LOG.atWarn()
                    .addKeyValue("file", side.trusted().path())
                    .addKeyValue(
                            "error",
                            LoadedMaterial.expiryMessage(first.authorities().getFirst()))
                    .log("no CA certificate is valid now; all certificates are refused until the clock or the file is"
                            + " corrected");
        } else if (first.valid().size() < first.authorities().size()) {
            LOG.atWarn()
                    .addKeyValue("file", side.trusted().path())
                    .addKeyValue(
                            "left-out",
                            first.authorities().size() - first.valid().size())
                    .log("CA certificates that have expired or are not valid yet are not trusted");
        }
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }
}
