package dev.quoin.net.tls;

import dev.quoin.api.auth.TlsMaterial;
import io.netty.handler.ssl.SslContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;

/**
 * Caches the SSL contexts, either server or client, for one TLS library. Rebuilds a context if the TLS material
 * changes. Thread-safe.
 *
 * <p>Each list of ALPN names has its own context. A member dials an unreachable peer with Quoin's and etcd's protocols
 * in turn, and building a context blocks the event loop that carries its heartbeats.
 */
final class Contexts {
    private final Maker maker;
    private final Map<List<String>, Made> byProtocols = new HashMap<>();

    /** Builds a context. */
    @FunctionalInterface
    interface Maker {
        SslContext make(TlsMaterial material, List<String> protocols) throws SSLException;
    }

    /** A context and the version of the material from which it was built. */
    private record Made(SslContext context, long version) {}

    Contexts(Maker maker) {
        this.maker = maker;
    }

    synchronized SslContext of(TlsMaterial material, List<String> protocols) throws SSLException {
        Made made = byProtocols.get(protocols);
        if (made == null || made.version != material.version()) {
            made = new Made(maker.make(material, protocols), material.version());
            byProtocols.put(List.copyOf(protocols), made);
        }
        return made.context;
    }
}
