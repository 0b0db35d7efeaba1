package dev.quoin.testkit.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Tests which calls reach the API over TLS, and with which identity. */
public interface TlsCallCases extends HandshakeCases {
    /** Sends one put over a new plain connection, and returns true if it succeeded. */
    boolean attemptPut(InetSocketAddress address) throws Exception;

    @Test
    @Rule("A call has the identity that the authenticator derives from the client certificate.")
    default void clientCertificateIdentifiesTheCaller() throws Exception {
        ListenerHarness harness = listenerHarness();
        KeyValueApi store = new KeyValueApi();
        InetSocketAddress address = harness.startTls(store.api, ClientCertificates.OPTIONAL);
        IssuedCertificate alice = harness.authority.certificate("alice").issue();
        assertThat(attemptPut(harness.tunnel(harness.handshake(address, alice))))
                .isTrue();
        assertThat(attemptPut(harness.tunnel(harness.handshake(address, null)))).isTrue();
        assertThat(store.writers).containsExactly("CN=alice", "");
    }

    @Test
    @Rule("An https URL serves no call in clear text.")
    default void httpsServesNothingInClearText() throws Exception {
        KeyValueApi store = new KeyValueApi();
        assertThat(attemptPut(listenerHarness().startTls(store.api, ClientCertificates.NONE)))
                .isFalse();
        assertThat(store.writers).isEmpty();
    }

    @Test
    @Rule("A connection that the authenticator does not admit makes no call.")
    default void clientThatIsNotAdmittedMakesNoCall() throws Exception {
        ListenerHarness harness = listenerHarness();
        KeyValueApi store = new KeyValueApi();
        InetSocketAddress address = harness.startTls(store.api, ClientCertificates.REQUIRED);
        try {
            Socket secure = harness.handshake(
                    address, harness.authority.certificate("banned").issue());
            assertThat(attemptPut(harness.tunnel(secure))).isFalse();
        } catch (IOException closed) {
            // The server may close the connection before the client has seen the end of the handshake.
        }
        assertThat(store.writers).isEmpty();
    }
}
