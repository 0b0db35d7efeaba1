package dev.quoin.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that handshake failures are described in one line, in the wording that operators search for. */
class TlsFailureTest {
    @ParameterizedTest
    @CsvSource({
        "error:10000412:SSL routines:OPENSSL_internal:SSLV3_ALERT_BAD_CERTIFICATE, remote error: tls: bad certificate",
        "error:1000045c:SSL routines:OPENSSL_internal:TLSV1_CERTIFICATE_REQUIRED, remote error: tls: certificate required",
        "Received fatal alert: unknown_ca, remote error: tls: unknown ca",
        "Empty client certificate chain, tls: client didn't provide a certificate",
        "error:1000009c:SSL routines:OPENSSL_internal:HTTP_REQUEST, tls: first record does not look like a TLS handshake",
        "something else, tls: something else",
    })
    void translatesLibraryErrorCodes(String message, String reason) {
        assertThat(TlsFailure.reason(new SSLHandshakeException(message))).isEqualTo(reason);
    }

    @Test
    void prefersCertificateErrorToItsWrapper() {
        Throwable failure = new SSLException("handshake failed", new CertificateException("expired\n  on Monday"));
        assertThat(TlsFailure.text(failure)).isEqualTo("expired; on Monday");
    }

    @Test
    void returnsNoReasonForNonTlsFailure() {
        assertThat(TlsFailure.reason(new IOException("connection reset"))).isNull();
        assertThat(TlsFailure.text(new IOException("connection reset"))).isEqualTo("connection reset");
        assertThat(TlsFailure.text(new ClosedChannelException())).isEqualTo("the connection was lost");
    }

    @ParameterizedTest
    @CsvSource({
        "finishConnect(..) failed with error(-111): Connection refused, connection refused",
        "recvAddress(..) failed: Connection reset by peer, connection reset by peer",
    })
    void omitsNamesOfNativeMethods(String message, String text) {
        assertThat(TlsFailure.text(new IOException(message))).isEqualTo(text);
    }
}
