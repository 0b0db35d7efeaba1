package dev.quoin.benchmarks.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DelayedLinkTest {
    @Test
    void deliversAllBytesInOrderBeforeClosing() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        byte[] bytes = new byte[200_000];
        new Random(1).nextBytes(bytes);
        try (ServerSocket member = new ServerSocket(0, 1, loopback);
                DelayedLink link = new DelayedLink(
                        new InetSocketAddress(loopback, 0),
                        new InetSocketAddress(loopback, member.getLocalPort()),
                        Duration.ofMillis(5));
                Socket caller = new Socket(loopback, link.port())) {
            caller.getOutputStream().write(bytes);
            try (Socket accepted = member.accept()) {
                accepted.getOutputStream().write(accepted.getInputStream().readNBytes(bytes.length));
            }
            assertThat(caller.getInputStream().readAllBytes()).isEqualTo(bytes);
        }
    }
}
