package dev.quoin.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.transport.grpc.peer.plain.Marker;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the switch from HTTP/2 to plain framing at the byte level. */
final class PeerFramingTest {
    private static final String[] GREETING = {
        "quoin-peer-version", "1", "quoin-cluster-id", "c1", "quoin-from", "2", "quoin-to", "1"
    };
    private static final byte[] PING = {2, 0, 0, 0, 0};
    private static final byte[] ANSWER = {3, 0, 0, 0, 0};
    /** An oversized message, which closes the connection. */
    private static final byte[] LAST = {0, 127, 0, 0, 0};

    private TestMember member;
    private RawConnection other;

    @BeforeEach
    void connect() throws IOException {
        member = new TestMember();
        other = RawConnection.open(member.address);
    }

    @AfterEach
    void close() throws IOException {
        other.close();
        member.close();
    }

    @Test
    void skipsHttp2FramesBeforeMarker() throws Exception {
        byte[] ping = RawConnection.frameBytes(RawConnection.PING, 0, 0, new byte[8]);
        // Half of a frame arrives with the handshake, and the other half after the response.
        greet(Arrays.copyOf(ping, 12));
        other.bytes(joined(Arrays.copyOfRange(ping, 12, ping.length), marker(), message("one"), PING, message("two")));
        assertThat(member.events.next()).isEqualTo("2 says one");
        assertThat(member.events.next()).isEqualTo("2 says two");
        other.bytes(LAST);
        // No HTTP/2 bytes followed the headers.
        assertThat(other.readAll()).isEqualTo(ANSWER);
    }

    @Test
    void reassemblesFragmentedMessage() throws Exception {
        greet();
        for (byte one : joined(marker(), message("slowly"), message(""))) {
            other.bytes(new byte[] {one});
        }
        assertThat(member.events.next()).isEqualTo("2 says slowly");
        assertThat(member.events.next()).isEqualTo("2 says ");
    }

    @Test
    void disconnectsPeerThatAgreesButDoesNotSwitch() throws Exception {
        greet();
        other.bytes(new byte[4097]);
        assertThat(other.readAll()).isEmpty();
    }

    @Test
    void otherStreamsOfTheConnectionEnd() throws Exception {
        other.request(1, 0, "/quoin.peer.v1.Peer/Snapshot", GREETING).frame(RawConnection.DATA, 0, 1, message("head"));
        assertThat(member.events.next()).isEqualTo("a snapshot begins");
        assertThat(other.headers(other.await(RawConnection.HEADERS))).doesNotContainKey("quoin-framing");
        greet();
        assertThat(member.events.next()).isEqualTo("it breaks");
        other.bytes(joined(marker(), message("alone")));
        assertThat(member.events.next()).isEqualTo("2 says alone");
    }

    /** Completes a handshake that offers plain framing, and sends extra bytes right after the request. */
    private void greet(byte... behind) throws Exception {
        String[] headers = Arrays.copyOf(GREETING, GREETING.length + 4);
        System.arraycopy(new String[] {"quoin-lane", "bulk", "quoin-framing", "plain"}, 0, headers, GREETING.length, 4);
        byte[] block = RawConnection.block("/quoin.peer.v1.Peer/Messages", headers);
        other.bytes(
                joined(RawConnection.frameBytes(RawConnection.HEADERS, RawConnection.END_HEADERS, 3, block), behind));
        assertThat(other.headers(other.await(RawConnection.HEADERS))).containsEntry("quoin-framing", "plain");
    }

    private static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    private static byte[] marker() {
        return ByteBufUtil.getBytes(Marker.bytes());
    }

    private static byte[] message(String text) {
        return RawConnection.message(text.getBytes(StandardCharsets.UTF_8));
    }
}
