package dev.quoin.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.net.listen.ListenLimits;
import dev.quoin.net.listen.Listener;
import dev.quoin.net.listen.Refusals;
import dev.quoin.net.loop.EventLoops;
import dev.quoin.net.protocol.Connection;
import dev.quoin.net.protocol.ConnectionProtocol;
import dev.quoin.net.protocol.Detection;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which handshake failures make a member use Java's TLS, which needs more CPU. */
class LibraryChoiceTest {
    private static final URI URL = URI.create("https://127.0.0.1:0");
    private static final List<String> PROTOCOLS = List.of("h2");
    private static final byte HANDSHAKE_RECORD = 22;

    private final TlsContexts tls = new TlsContexts(new FixedMaterial(), Authenticator.Listener.PEER);

    @BeforeAll
    static void requireNativeLibrary() {
        assumeTrue(OpenSsl.isAvailable(), "this platform has no native TLS library");
    }

    @Test
    void listenerKeepsNativeTlsAfterItsTimeout() throws IOException {
        ListenLimits limits = new ListenLimits(10, 10, 10, Duration.ofSeconds(1), Duration.ZERO);
        List<ConnectionProtocol> protocols = List.of(new UnusedProtocol());
        InetSocketAddress address;
        try (EventLoops loops = new EventLoops("test", 1, false);
                Listener listener =
                        new Listener(new Listener.Settings(loops, tls, protocols, limits, Refusals.SILENT))) {
            address = listener.bind(List.of(URL)).getFirst();
            try (Socket client = new Socket(address.getAddress(), address.getPort())) {
                client.setSoTimeout(60_000);
                client.getOutputStream().write(HANDSHAKE_RECORD);
                client.getInputStream().readAllBytes();
            }
        }

        EmbeddedChannel next = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return address;
            }
        };
        assertThat(isNative(tls.accepting(next, PROTOCOLS))).isTrue();
    }

    @Test
    void listenerKeepsNativeTlsAfterAbandonedHandshake() throws IOException {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline().addLast(tls.accepting(channel, PROTOCOLS)).fireChannelInactive();
        channel.finishAndReleaseAll();

        assertThat(isNative(tls.accepting(new EmbeddedChannel(), PROTOCOLS))).isTrue();
    }

    @Test
    void diallerKeepsNativeTlsAfterAbandonedHandshake() throws IOException {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline().addLast(tls.dialling(channel, URL, PROTOCOLS)).fireChannelInactive();
        channel.finishAndReleaseAll();

        assertThat(isNative(tls.dialling(new EmbeddedChannel(), URL, PROTOCOLS)))
                .isTrue();
    }

    @Test
    void remembersOnlyTheNewestKeyUsageErrors() {
        KeyUsageErrors errors = new KeyUsageErrors();
        for (int end = 0; end <= 1024; end++) {
            errors.add(end);
        }
        assertThat(errors.contains(0)).isFalse();
        assertThat(errors.contains(1024)).isTrue();
    }

    /** Without these symbols, an update of tcnative would move all members of an architecture to Java's TLS. */
    @ParameterizedTest
    @ValueSource(strings = {"x86_64", "aarch_64"})
    void bundledLibraryHasTheNeededSymbols(String architecture) throws IOException {
        ElfSymbols symbols = new ElfSymbols(NativeTls.library(architecture));

        assertThat(symbols.function(NativeTls.ANCHOR)).isPresent();
        assertThat(symbols.function(NativeTls.SET_ALGORITHMS)).isPresent();
        assertThat(symbols.function("SSL_CTX_set_verify_algorithm")).isEmpty();
    }

    @Test
    void findsNoSymbolInAnotherFormat() {
        assertThat(new ElfSymbols(ByteBuffer.allocate(64)).function(NativeTls.ANCHOR))
                .isEmpty();
    }

    private static boolean isNative(SslHandler handler) {
        return handler.engine() instanceof ReferenceCountedOpenSslEngine;
    }

    private static final class UnusedProtocol implements ConnectionProtocol {
        @Override
        public String title() {
            return "unused";
        }

        @Override
        public List<String> applicationProtocols() {
            return PROTOCOLS;
        }

        @Override
        public Detection detect(ByteBuf first) {
            return Detection.MORE;
        }

        @Override
        public void install(Connection connection, ByteBuf first) {}

        @Override
        public void drain(Channel channel) {}
    }

    private static final class FixedMaterial implements Authenticator {
        private final Authority authority = Authority.named("ca");
        private final IssuedCertificate own = authority.certificate("member").issue();

        @Override
        public Optional<TlsMaterial> tls(Authenticator.Listener listener) {
            CertifiedKey key = new CertifiedKey(List.of(own.chain()), own.key());
            return Optional.of(TlsMaterial.of(key, List.of(authority.certificate()), ClientCertificates.NONE, 1));
        }

        @Override
        public Identity identify(Credentials credentials) {
            throw new AssertionError("no handshake completes");
        }

        @Override
        public void close() {}
    }
}
