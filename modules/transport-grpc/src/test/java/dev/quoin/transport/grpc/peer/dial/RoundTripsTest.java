package dev.quoin.transport.grpc.peer.dial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.quoin.testkit.host.RecordingMeters;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
    /**
     * Measuring a closed connection must not throw, because the dialer must still learn that the connection has closed
     * and dial again.
     */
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
