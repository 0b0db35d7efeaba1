package dev.quoin.testkit.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class EtcdNeighbourTest {
    @Test
    void portIsFreeWhenCloseReturns() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        for (int round = 0; round < 100; round++) {
            int port;
            try (EtcdNeighbour etcd = new EtcdNeighbour(1, 2);
                    EtcdHttp sent = etcd.post(etcd.url(), "/raft", new byte[1])) {
                // After this response, the listener's thread is waiting for the next connection.
                assertThat(sent.head().status()).isEqualTo(204);
                port = etcd.url().getPort();
            }
            assertThatNoException().isThrownBy(() -> new ServerSocket(port, 1, loopback).close());
        }
    }
}
