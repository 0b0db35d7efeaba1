package dev.quoin.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.SocketException;
import org.junit.jupiter.api.Test;

/** Tests a non-member that sends HTTP/2 to the peer port. */
final class PeerStrangerTest {
    /**
     * After the server stops reading, the client can send only the few megabytes that fit into the kernel's buffers.
     * The server closes the connection 1 second later. If the server kept reading during that second, the client would
     * send far more.
     */
    @Test
    void stopsReadingDuringPingFlood() throws Exception {
        byte[] ping = RawConnection.frameBytes(RawConnection.PING, 0, 0, new byte[8]);
        byte[] many = new byte[ping.length * 1000];
        for (int i = 0; i < many.length; i += ping.length) {
            System.arraycopy(ping, 0, many, i, ping.length);
        }
        long sent = 0;
        try (TestMember member = new TestMember();
                RawConnection stranger = RawConnection.open(member.address)) {
            while (true) {
                stranger.bytes(many);
                sent += many.length;
            }
        } catch (SocketException cutOff) {
            assertThat(sent).isLessThan(32 << 20);
        }
    }
}
