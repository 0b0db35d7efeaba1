package dev.quoin.net.listen;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class RefusedHandshakesTest {
    /** The records belong to the process, so each test uses its own name for the port. */
    private static List<RefusedHandshakes.Series> after(String port, Throwable... failures) {
        EmbeddedChannel channel = new EmbeddedChannel();
        for (Throwable failure : failures) {
            RefusedHandshakes.failed(port, channel, failure);
        }
        channel.finishAndReleaseAll();
        return RefusedHandshakes.recent().stream()
                .filter(series -> series.port().equals(port))
                .toList();
    }

    @Test
    void countsTheRefusalsOfAHostAndKeepsTheLastReason() {
        assertThat(after("refused", new SSLException("HTTP_REQUEST"), new CertificateException("unknown authority")))
                .singleElement()
                .matches(series -> series.count() == 2 && series.reason().equals("unknown authority"));
    }

    @Test
    void ignoresConnectionsThatCloseOrStaySilent() {
        assertThat(after(
                        "probed",
                        new ClosedChannelException(),
                        new IOException("Connection reset"),
                        new SslHandshakeTimeoutException("handshake timed out")))
                .isEmpty();
    }

    @Test
    void forgetsTheOldestSeries() {
        for (int port = 0; port < 1000; port++) {
            assertThat(after("port" + port, new CertificateException("expired")))
                    .hasSize(1);
        }

        assertThat(RefusedHandshakes.recent()).hasSize(64);
    }
}
