package dev.quoin.net.tls;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.transport.ListenUrl;
import dev.quoin.api.transport.UrlAuthority;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * The TLS contexts for one of a member's listeners: the client, peer or metrics listener. The contexts cover both
 * inbound and outbound connections. Each handshake gets the current TLS material from the authenticator, and the
 * context is rebuilt if the material has changed. Existing connections are not affected. Thread-safe.
 */
public final class TlsContexts {
    private final Authenticator authenticator;
    private final Authenticator.Listener side;
    private final boolean nativeTls;
    private final Contexts server = new Contexts((material, protocols) -> usable(material, protocols, false));
    private final Contexts javaServer = new Contexts((material, protocols) -> usable(material, protocols, true));
    private final Contexts client =
            new Contexts((material, protocols) -> ContextMaker.client(material, protocols, false));
    private final Contexts javaClient =
            new Contexts((material, protocols) -> ContextMaker.client(material, protocols, true));
    private final JavaTlsFallback ends = new JavaTlsFallback();
    private final HandshakeWorker peerHandshakes = new HandshakeWorker();

    /** Creates the contexts for the given kind of listener, using the native library if possible. */
    public TlsContexts(Authenticator authenticator, Authenticator.Listener side) {
        this(authenticator, side, true);
    }

    /**
     * Creates the contexts for the given kind of listener.
     *
     * @param nativeTls whether to use the native library if possible
     */
    public TlsContexts(Authenticator authenticator, Authenticator.Listener side, boolean nativeTls) {
        this.authenticator = authenticator;
        this.side = side;
        this.nativeTls = nativeTls;
    }

    /** Returns true if TLS material is configured. */
    public boolean isConfigured() {
        return authenticator.tls(side).isPresent();
    }

    /**
     * Returns the context for the next inbound connection. It does not fall back to Java's TLS for clients that the
     * native library cannot serve. Use {@link #accepting} for that fallback.
     *
     * @param applicationProtocols the ALPN names to offer, in order of preference
     * @throws SSLException if the current material is unusable
     */
    public SslContext server(List<String> applicationProtocols) throws SSLException {
        return (nativeTls ? server : javaServer).of(material(), applicationProtocols);
    }

    /**
     * Returns the context for the next outbound connection. It does not fall back to Java's TLS for peers whose
     * certificates the native library does not support. Use {@link #dialling} for that fallback.
     */
    public SslContext client(List<String> applicationProtocols) throws SSLException {
        return (nativeTls ? client : javaClient).of(material(), applicationProtocols);
    }

    /** Returns the TLS handler for an inbound connection. On the peer port, it signs off the event loop. */
    public SslHandler accepting(Channel channel, List<String> applicationProtocols) throws SSLException {
        Object end = channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getAddress() : side;
        boolean java = !nativeTls || ends.needJava(end);
        SslContext context = (java ? javaServer : server).of(material(), applicationProtocols);
        return watched(
                side == Authenticator.Listener.PEER
                        ? context.newHandler(channel.alloc(), peerHandshakes.executorFor(channel))
                        : context.newHandler(channel.alloc()),
                end,
                java);
    }

    /**
     * Returns the TLS handler for an outbound connection to a URL. The handler also presents this member's certificate
     * to the server.
     */
    public SslHandler dialling(Channel channel, URI url, List<String> applicationProtocols) throws SSLException {
        boolean java = !nativeTls || ends.needJava(url);
        SslContext context = (java ? javaClient : client).of(material(), applicationProtocols);
        return watched(
                ListenUrl.isUnix(url)
                        ? context.newHandler(channel.alloc())
                        : context.newHandler(channel.alloc(), UrlAuthority.host(url), UrlAuthority.port(url)),
                url,
                java);
    }

    private SslHandler watched(SslHandler handler, Object end, boolean java) {
        long begin = System.nanoTime();
        handler.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                if (java) {
                    ends.succeeded(end, showsNativeKey(handler));
                }
            } else if (!isTimeout(handler, begin, done.cause())) {
                ends.failed(end, java, done.cause());
            }
        });
        return handler;
    }

    /**
     * Returns true if a handshake timed out, or was closed after its timeout. That says nothing about the certificate.
     * It indicates overload, which Java's TLS would increase.
     */
    private static boolean isTimeout(SslHandler handler, long beginNanos, Throwable cause) {
        long timeout = handler.getHandshakeTimeoutMillis();
        // Round up, because a deadline that has already passed becomes a timeout of 1 ms.
        boolean late = timeout > 0 && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos) + 1 >= timeout;
        return cause instanceof SslHandshakeTimeoutException || (late && JavaTlsFallback.isClosed(cause));
    }

    private static boolean showsNativeKey(SslHandler handler) {
        try {
            Certificate[] shown = handler.engine().getSession().getPeerCertificates();
            return shown[0] instanceof X509Certificate certificate && ContextMaker.isNative(certificate);
        } catch (SSLPeerUnverifiedException e) {
            return true;
        }
    }

    private SslContext usable(TlsMaterial material, List<String> protocols, boolean java) throws SSLException {
        return ContextMaker.server(material, protocols, java, side == Authenticator.Listener.PEER);
    }

    /**
     * Asks the authenticator to admit a connection after a successful handshake. The result is the reason for rejecting
     * the connection, or empty if the connection is admitted.
     */
    public CompletionStage<Optional<String>> admit(List<X509Certificate> chain, InetAddress remote) {
        return authenticator.admit(side, chain, remote);
    }

    /**
     * Adds the probable cause to the description of a rejected connection, if this side's certificate is not valid for
     * one of its own URLs. The remote end reports such a rejection only with a generic alert, or by disconnecting.
     */
    public String explain(String failure, List<URI> ownUrls) {
        X509Certificate own = authenticator
                .tls(side)
                .map(material -> material.own().chain().getFirst())
                .orElse(null);
        // Automatic certificates are self-signed, and their hosts are not verified.
        if (own == null || own.getIssuerX500Principal().equals(own.getSubjectX500Principal())) {
            return failure;
        }
        try {
            CertificateHosts hosts = CertificateHosts.of(own);
            return ownUrls.stream()
                    .filter(url ->
                            ListenUrl.isTls(url) && !ListenUrl.isUnix(url) && !hosts.covers(UrlAuthority.host(url)))
                    .findFirst()
                    .map(url -> failure + "; this member's " + sideName() + " certificate is valid for " + hosts
                            + ", not for its URL " + url)
                    .orElse(failure);
        } catch (CertificateParsingException e) {
            return failure;
        }
    }

    /** Returns the name of the listener kind for log messages, such as {@code client}. */
    public String sideName() {
        return side.name().toLowerCase(Locale.ROOT);
    }

    private TlsMaterial material() throws SSLException {
        return authenticator.tls(side).orElseThrow(() -> new SSLException("no certificate is configured"));
    }
}
