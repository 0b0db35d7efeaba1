package dev.quoin.net.listen;

import dev.quoin.api.transport.ListenUrl;
import java.net.URI;
import java.util.List;
import java.util.Locale;

/**
 * Finds URLs that name the same address with and without TLS, such as
 * {@code http://localhost:2379,https://localhost:2379}. They share one socket. URLs with port 0 never share one.
 */
record SharedAddresses(List<URI> urls) {
    /** Returns a key that is equal for URLs that share a socket. */
    static Object of(URI url) {
        if (!ListenUrl.isOne(url)) {
            return url;
        }
        ListenUrl listen = ListenUrl.of(url);
        if (listen.unix()) {
            return listen.path();
        }
        return listen.port() == 0 ? new Object() : listen.host().toLowerCase(Locale.ROOT) + " " + listen.port();
    }

    /**
     * Returns the URL to use for binding the shared socket. Among the URLs that share the socket, one with TLS is
     * preferred.
     */
    URI first(URI url) {
        Object socketKey = of(url);
        return urls.stream()
                .filter(other -> ListenUrl.isTls(other) && of(other).equals(socketKey))
                .findFirst()
                .orElse(url);
    }

    /** Returns true if the URL's socket also serves plaintext. */
    boolean hasClearText(URI url) {
        Object socketKey = of(url);
        return urls.stream()
                .anyMatch(other -> !ListenUrl.isTls(other) && of(other).equals(socketKey));
    }
}
