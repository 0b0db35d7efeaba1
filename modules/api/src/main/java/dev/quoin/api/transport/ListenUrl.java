package dev.quoin.api.transport;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * A URL where a member listens or is reached. {@code http} and {@code https} name a host and a port; {@code unix} and
 * {@code unixs} name the file of a Unix domain socket. The schemes that end in {@code s} use TLS. Only the scheme is
 * validated.
 *
 * @param url the URL as configured
 * @param scheme the URL's scheme
 */
public record ListenUrl(URI url, Scheme scheme) {
    /** The supported schemes. */
    public enum Scheme {
        /** TCP, in clear text. */
        HTTP(false, false),
        /** TCP with TLS. */
        HTTPS(true, false),
        /** A Unix domain socket, in clear text. */
        UNIX(false, true),
        /** A Unix domain socket with TLS. */
        UNIXS(true, true);

        private final boolean tls;
        private final boolean unix;

        Scheme(boolean tls, boolean unix) {
            this.tls = tls;
            this.unix = unix;
        }

        /** Returns the scheme of a URL, or null if it is unsupported. */
        public static @Nullable Scheme of(URI url) {
            return switch (String.valueOf(url.getScheme())) {
                case "http" -> HTTP;
                case "https" -> HTTPS;
                case "unix" -> UNIX;
                case "unixs" -> UNIXS;
                default -> null;
            };
        }
    }

    /**
     * Parses a URL.
     *
     * @throws TransportException naming the URL when it has none of the four schemes
     */
    public static ListenUrl of(URI url) {
        Scheme scheme = Scheme.of(url);
        if (scheme == null) {
            throw new TransportException("the scheme of " + url + " is not one of http, https, unix, unixs");
        }
        return new ListenUrl(url, scheme);
    }

    /** Returns true when a URL has one of the four schemes. */
    public static boolean isOne(URI url) {
        return Scheme.of(url) != null;
    }

    /**
     * Returns true if the URL names a Unix domain socket. Returns false for any other URL, including one with an
     * unsupported scheme.
     */
    public static boolean isUnix(URI url) {
        Scheme scheme = Scheme.of(url);
        return scheme != null && scheme.unix;
    }

    /** Returns true when a URL requires TLS; false for one with an unsupported scheme. */
    public static boolean isTls(URI url) {
        Scheme scheme = Scheme.of(url);
        return scheme != null && scheme.tls;
    }

    /** Returns true when connections are encrypted. */
    public boolean tls() {
        return scheme.tls;
    }

    /** Returns true when the URL names a Unix domain socket. */
    public boolean unix() {
        return scheme.unix;
    }

    /** Returns the host, without brackets for an IPv6 address. Valid only for URLs with a host. */
    public String host() {
        return UrlAuthority.host(url);
    }

    /** Returns the port, or 0 if the URL has none. */
    public int port() {
        return Math.max(UrlAuthority.port(url), 0);
    }

    /**
     * Returns the path of a Unix domain socket. As in etcd, host and port are part of the file's name:
     * {@code unix://localhost:2379} is the file {@code localhost:2379}.
     */
    public String path() {
        String authority = url.getRawAuthority() == null ? "" : url.getRawAuthority();
        return authority + (url.getPath() == null ? "" : url.getPath());
    }
}
