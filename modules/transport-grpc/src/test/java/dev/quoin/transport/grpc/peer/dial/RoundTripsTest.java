package dev.quoin.transport.grpc.peer.dial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.quoin.testkit.host.RecordingMeters;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
    /** The dialer must be notified that such a connection has closed, so that it dials again. */
    @Test
    void ignoresClosedConnection() {
        EmbeddedChannel connection = new EmbeddedChannel();
        connection.close();
        assertThatCode(() -> RoundTrips.measure(
                        connection, new RecordingMeters().histogram("times", "Times.", new double[] {1})))
                .doesNotThrowAnyException();
        assertThat(connection.isOpen()).isFalse();
    }
}
