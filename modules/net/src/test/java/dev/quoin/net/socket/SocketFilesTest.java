package dev.quoin.net.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.quoin.api.transport.TransportException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a stale socket file is removed, and that no other file is. */
class SocketFilesTest {
    @TempDir
    private Path directory;

    private void free(Path file) {
        SocketFiles.free(ListenAddress.of(URI.create("unix://" + file)), file);
    }

    private static ServerSocketChannel bind(Path file) throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(file));
    }

    private void refuses(Path file) {
        assertThatExceptionOfType(TransportException.class)
                .isThrownBy(() -> free(file))
                .withMessageContaining(file.toString())
                .withMessageEndingWith("bind: address already in use");
        assertThat(file).exists();
    }

    @Test
    void removesStaleSocket() throws IOException {
        Path file = directory.resolve("a.sock");
        bind(file).close();
        assertThat(file).exists();
        free(file);
        assertThat(file).doesNotExist();
        assertThatNoException().isThrownBy(() -> free(file));
    }

    @Test
    void keepsSocketInUse() throws IOException {
        Path file = directory.resolve("b.sock");
        try (ServerSocketChannel listening = bind(file)) {
            refuses(file);
            assertThat(listening.isOpen()).isTrue();
        }
    }

    @Test
    void keepsFileThatIsNotASocket() throws IOException {
        refuses(Files.writeString(directory.resolve("c.sock"), "precious"));
    }
}
