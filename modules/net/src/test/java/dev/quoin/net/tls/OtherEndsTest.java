package dev.quoin.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

/** Tests the fallback to Java's TLS after a handshake failure that an unsupported key type may have caused. */
class OtherEndsTest {
    private static final String END = "10.0.0.1";

    private final SSLException noCertificate = new SSLException("PEER_DID_NOT_RETURN_A_CERTIFICATE");
    private final JavaTlsFallback ends = new JavaTlsFallback();

    @Test
    void fallsBackToJavaTlsForNextHandshake() {
        assertThat(ends.needJava(END)).isFalse();
        ends.failed(END, false, noCertificate);
        assertThat(ends.needJava(END)).isTrue();
        assertThat(ends.needJava("10.0.0.2")).isFalse();
    }

    @Test
    void keepsJavaTlsForPeerWithUnsupportedKey() {
        ends.failed(END, false, noCertificate);
        ends.succeeded(END, false);
        ends.failed(END, true, noCertificate);
        assertThat(ends.needJava(END)).isTrue();
    }

    @Test
    void returnsToNativeTlsForPeerWithoutUnsupportedKey() {
        ends.failed(END, false, new ClosedChannelException());
        ends.succeeded(END, true);
        assertThat(ends.needJava(END)).isFalse();
        ends.failed(END, false, new SSLException("CERTIFICATE_EXPIRED"));
        assertThat(ends.needJava(END)).isFalse();
    }

    @Test
    void evictsOldestEntryFirst() {
        for (int end = 0; end <= 1024; end++) {
            ends.failed(end, false, noCertificate);
        }
        assertThat(ends.needJava(0)).isFalse();
        assertThat(ends.needJava(1024)).isTrue();
    }
}
