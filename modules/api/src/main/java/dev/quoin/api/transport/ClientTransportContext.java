package dev.quoin.api.transport;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.host.Meters;
import java.net.URI;
import java.util.List;

/**
 * The environment of a client transport.
 *
 * @param listenUrls the URLs to listen on, with scheme {@code http}, {@code https}, {@code unix} or {@code unixs};
 *     already validated. They come from {@code --NAME-listen-urls}, or else from {@code --listen-client-urls}.
 * @param handler handles the calls
 * @param authenticator supplies the TLS material and the identities
 * @param limits the limits that the transport enforces
 * @param pages the operational pages, for a transport that can serve them
 * @param meters publishes the plugin's own metrics
 */
public record ClientTransportContext(
        List<URI> listenUrls,
        ApiHandler handler,
        Authenticator authenticator,
        TransportLimits limits,
        Pages pages,
        Meters meters) {
    /** Creates a context whose metrics are not published. */
    public ClientTransportContext(
            List<URI> listenUrls,
            ApiHandler handler,
            Authenticator authenticator,
            TransportLimits limits,
            Pages pages) {
        this(listenUrls, handler, authenticator, limits, pages, Meters.NONE);
    }

    /** Creates a context without pages. */
    public ClientTransportContext(
            List<URI> listenUrls, ApiHandler handler, Authenticator authenticator, TransportLimits limits) {
        this(listenUrls, handler, authenticator, limits, Pages.NONE);
    }
}
