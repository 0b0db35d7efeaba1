package dev.quoin.net.socket;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Manages the files of Unix domain sockets. */
final class SocketFiles {
    private SocketFiles() {}

    /**
     * Removes a stale socket file left by a dead process. Fails with "address already in use" if the socket accepts
     * connections or the file is not a socket. Must run before binding, because Netty's native sockets delete any file
     * at the path.
     */
    static void free(ListenAddress address, Path path) {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && (acceptsConnections(path) || !delete(path))) {
            throw address.bindFailure(new IOException("address already in use"));
        }
    }

    private static boolean acceptsConnections(Path path) {
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return probe.connect(UnixDomainSocketAddress.of(path));
        } catch (IOException refused) {
            return false;
        }
    }

    /** Deletes a socket file. Returns false for any other kind of file. */
    static boolean delete(Path path) {
        try {
            // Never delete a regular file or a directory.
            Object mode = Files.getAttribute(path, "unix:mode");
            boolean socket = mode instanceof Integer bits && (bits & 0170000) == 0140000;
            return socket && Files.deleteIfExists(path);
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
