package dev.quoin.net.tls;

import dev.quoin.api.auth.TlsMaterial;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Caches one SSL context, either server or client, for one TLS library. Rebuilds the context if the TLS material
 * changes. Thread-safe.
 */
final class Contexts {
    private final Maker maker;
    private @Nullable Made latest;

    /** Builds a context. */
    @FunctionalInterface
    interface Maker {
        SslContext make(TlsMaterial material, List<String> protocols) throws SSLException;
    }

    /** A context and the inputs from which it was built. */
    private record Made(SslContext context, long version, List<String> protocols) {}

    Contexts(Maker maker) {
        this.maker = maker;
    }

    synchronized SslContext of(TlsMaterial material, List<String> protocols) throws SSLException {
        Made made = latest;
        if (made == null || made.version != material.version() || !made.protocols.equals(protocols)) {
            made = new Made(maker.make(material, protocols), material.version(), protocols);
            latest = made;
        }
        return made.context;
    }
}
