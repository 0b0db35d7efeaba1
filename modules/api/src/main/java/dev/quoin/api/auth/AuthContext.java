package dev.quoin.api.auth;

import dev.quoin.api.host.Host;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * The environment of an authentication provider.
 *
 * @param host the clock, and threads for slow work such as reloading files, DNS lookups and remote calls
 * @param dataDirectory the member's data directory, which may not exist yet; a provider stores its own files under it
 * @param clientUrls the client listen URLs
 * @param peerUrls the peer listen URLs
 */
public record AuthContext(Host host, Path dataDirectory, List<URI> clientUrls, List<URI> peerUrls) {
    /** Copies the lists. */
    public AuthContext {
        clientUrls = List.copyOf(clientUrls);
        peerUrls = List.copyOf(peerUrls);
    }
}
