package dev.quoin.transport.grpc.peer.dial;

import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns about a member that is connected, but cannot be dialed at its registered URLs. Event loop only. */
public final class UrlWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(UrlWarnings.class);

    /** Advertised URLs come from the network, and an operator may paste the suggested command into a shell. */
    private static final Pattern SHELL_SAFE = Pattern.compile("[\\w.:/,\\[\\]-]+");

    /** A member that restarts without its {@code --initial} flags advertises this URL, wherever it listens. */
    private static final String DEFAULT_URL = "http://localhost:2380";

    private static final String NO_CERTIFICATE = "this member needs --peer-cert-file and --peer-key-file to reach an"
            + " https URL: restart each member that lacks them, before any other member changes its scheme";

    private final String id;
    private List<URI> advertised = List.of();
    private String lastLogged = "";

    public UrlWarnings(long id) {
        this.id = Long.toHexString(id);
    }

    /** Records the URLs in the member's latest handshake. */
    void advertised(List<URI> urls) {
        advertised = urls;
    }

    /** Logs a warning, unless the URLs are those of the previous warning and no dial has succeeded since. */
    public void dialFailed(List<URI> registered, String why) {
        String remedy = why.contains("no peer certificate is configured") ? NO_CERTIFICATE : remedy(registered);
        if (!lastLogged.equals(registered + remedy)) {
            lastLogged = registered + remedy;
            LOG.atWarn()
                    .addKeyValue("remote-peer-id", id)
                    .addKeyValue("urls", registered)
                    .addKeyValue("error", why)
                    .log("peer is running but cannot be dialed at its registered URLs; " + remedy);
        }
    }

    /** Warns about a member that accepts this member's plaintext connection, but does not connect to its TLS port. */
    void neverConnected(URI url) {
        LOG.atWarn()
                .addKeyValue("remote-peer-id", id)
                .addKeyValue("url", url)
                .log(
                        "peer runs without TLS and sends nothing to this member's https URL; if it has no peer certificate,"
                                + " restart it with --peer-cert-file and --peer-key-file, or change this member back to http");
    }

    public void dialSucceeded() {
        if (!lastLogged.isEmpty()) {
            lastLogged = "";
            LOG.atInfo().addKeyValue("remote-peer-id", id).log("peer can be dialed again");
        }
    }

    private String remedy(List<URI> registered) {
        String urls = advertised.stream().map(URI::toString).collect(Collectors.joining(","));
        if (registered.containsAll(advertised)
                || urls.equals(DEFAULT_URL)
                || !SHELL_SAFE.matcher(urls).matches()) {
            return "check firewalls, DNS, its certificate and its --listen-peer-urls";
        }
        return "restart it with these URLs, or if they are outdated, run: quoinctl member update " + id
                + " --peer-urls=" + urls;
    }
}
