package dev.quoin.net.socket;

import dev.quoin.api.transport.ListenUrl;
import dev.quoin.api.transport.TransportException;
import io.netty.channel.unix.DomainSocketAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A URL to bind, with the error messages for bind failures. */
record ListenAddress(ListenUrl listen) {
    /**
     * Parses a listen URL.
     *
     * @throws TransportException if the scheme is not supported for listening
     */
    static ListenAddress of(URI url) {
        if (!ListenUrl.isOne(url)) {
            throw new TransportException("cannot listen on " + url + ": the scheme must be http, https, unix or unixs");
        }
        return new ListenAddress(ListenUrl.of(url));
    }

    /** Returns the socket address to bind. */
    SocketAddress resolve(boolean epoll) {
        if (listen.unix()) {
            return epoll ? new DomainSocketAddress(listen.path()) : UnixDomainSocketAddress.of(Path.of(listen.path()));
        }
        InetSocketAddress address = new InetSocketAddress(listen.host(), listen.port());
        if (address.isUnresolved()) {
            throw failure("listen tcp: lookup " + listen.host() + ": no such host", null);
        }
        return address;
    }

    /** Returns a bind failure in Go's wording, which etcd operators know and search for. */
    TransportException bindFailure(Throwable cause) {
        String where =
                listen.unix() ? "unix " + listen.path() : "tcp " + listen.url().getRawAuthority();
        String text = String.valueOf(cause.getMessage());
        String reason = text.substring(text.lastIndexOf(": ") < 0 ? 0 : text.lastIndexOf(": ") + 2);
        return failure("listen " + where + ": bind: " + reason.toLowerCase(Locale.ROOT), cause);
    }

    /** Returns an exception whose message includes the URL. */
    TransportException failure(String reason, @Nullable Throwable cause) {
        String message = "cannot listen on " + listen.url() + ": " + reason;
        return cause == null ? new TransportException(message) : new TransportException(message, cause);
    }
}
