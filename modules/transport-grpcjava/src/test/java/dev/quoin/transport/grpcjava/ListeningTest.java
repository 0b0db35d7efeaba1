package dev.quoin.transport.grpcjava;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.TransportException;
import dev.quoin.testkit.auth.ClearText;
import dev.quoin.testkit.transport.TestApi;
import dev.quoin.testkit.transport.TransportHarness;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests binding and the handshake timeout. */
final class ListeningTest {
    @TempDir
    private Path directory;

    private static ClientTransport open(URI url, Map<String, String> settings) {
        return new GrpcJavaTransportProvider()
                .open(
                        Settings.spec().read(settings),
                        new ClientTransportContext(
                                List.of(url), new TestApi(), new ClearText(), TransportHarness.LIMITS));
    }

    @Test
    void closesSilentConnection() throws Exception {
        URI url = URI.create("http://127.0.0.1:0");
        try (ClientTransport transport = open(url, Map.of("handshake-timeout", "50ms"))) {
            InetSocketAddress address = transport.start().getFirst();
            try (Socket silent = new Socket(address.getAddress(), address.getPort())) {
                silent.setSoTimeout(30_000);
                // SETTINGS and GOAWAY frames may arrive before the close.
                silent.getInputStream().readAllBytes();
            }
        }
    }

    @Test
    void socketFileExistsOnlyWhileListening() throws Exception {
        Path file = directory.resolve("a.sock");
        URI url = URI.create("unix://" + file);
        try (ClientTransport first = open(url, Map.of())) {
            assertThat(first.start()).containsExactly(InetSocketAddress.createUnresolved(file.toString(), 0));
            try (ClientTransport second = open(url, Map.of())) {
                assertThatThrownBy(second::start)
                        .isInstanceOf(TransportException.class)
                        .hasMessage("cannot listen on " + url + ": address already in use");
            }
            try (SocketChannel client = SocketChannel.open(StandardProtocolFamily.UNIX)) {
                assertThat(client.connect(UnixDomainSocketAddress.of(file))).isTrue();
            }
        }
        assertThat(file).doesNotExist();
    }

    @Test
    void tlsWithoutACertificateIsRefused() {
        URI url = URI.create("https://127.0.0.1:0");
        try (ClientTransport transport = open(url, Map.of())) {
            assertThatThrownBy(transport::start)
                    .isInstanceOf(TransportException.class)
                    .hasMessage("cannot listen on " + url + ": the url requires tls but no certificate is configured");
        }
    }
}
