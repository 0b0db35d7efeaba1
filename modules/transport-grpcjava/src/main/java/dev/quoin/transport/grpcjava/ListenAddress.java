package dev.quoin.transport.grpcjava;

import dev.quoin.api.transport.ListenUrl;
import dev.quoin.api.transport.TransportException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;

/** A URL to bind, with the error messages for bind failures. */
record ListenAddress(ListenUrl listen) {
    private static final int TYPE_OF_FILE = 0170000;
    private static final int SOCKET = 0140000;

    static ListenAddress of(URI url) {
        return new ListenAddress(ListenUrl.of(url));
    }

    /** Returns the socket address to bind, after removing a stale socket file. */
    SocketAddress resolve() {
        if (listen.unix()) {
            Path path = Path.of(listen.path());
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && (acceptsConnections(path) || !delete(path))) {
                throw failure(new BindException("address already in use"));
            }
            return UnixDomainSocketAddress.of(path);
        }
        InetSocketAddress address = new InetSocketAddress(listen.host(), listen.port());
        if (address.isUnresolved()) {
            throw failure(new IOException("no such host"));
        }
        return address;
    }

    private static boolean acceptsConnections(Path path) {
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return probe.connect(UnixDomainSocketAddress.of(path));
        } catch (IOException refused) {
            return false;
        }
    }

    /** Deletes a socket file. Returns false for any other kind of file. */
    private static boolean delete(Path path) {
        try {
            Object mode = Files.getAttribute(path, "unix:mode");
            return mode instanceof Integer bits && (bits & TYPE_OF_FILE) == SOCKET && Files.deleteIfExists(path);
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Deletes the socket file, if binding created one. */
    void release() {
        if (listen.unix()) {
            delete(Path.of(listen.path()));
        }
    }

    /** Returns the bound address in the form that the transport contract requires. */
    InetSocketAddress bound(SocketAddress address) {
        return address instanceof InetSocketAddress inet ? inet : InetSocketAddress.createUnresolved(listen.path(), 0);
    }

    /** Returns a bind failure with the message of the innermost cause. */
    TransportException failure(Exception cause) {
        Throwable reason = cause;
        while (reason.getCause() != null && reason.getCause() != reason) {
            reason = reason.getCause();
        }
        String text = String.valueOf(reason.getMessage()).toLowerCase(Locale.ROOT);
        return new TransportException("cannot listen on " + listen.url() + ": " + text, cause);
    }
}
