package dev.quoin.transport.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.api.peer.PeerTransportContext;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.ClearText;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.peer.EtcdNeighbour;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.Ports;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.Channels;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests two members of which the first cannot dial the second at its registered URL. */
final class PeerOneWayTest {
    private static final String HOST = "127.0.0.1";
    private static final String OK = "ok";
    private static final Authority CA = Authority.named("ca");

    private final List<PeerTransport> started = new ArrayList<>();
    private final List<Closeable> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger failedDials = new AtomicInteger();
    private Map<String, String> settings = Map.of();

    private record Member(long id, URI url, PeerTransport transport, RecordingPeerHandler events) {}

    @AfterEach
    void close() throws IOException {
        started.forEach(PeerTransport::close);
        for (Closeable socket : sockets) {
            socket.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "plain, http, http, http",
        "http2, http, http, http",
        "plain, https, https, https",
        "http2, https, https, https",
        "plain, https, http, https",
        "plain, http, https, http"
    })
    void carriesMessagesRpcsAndSnapshots(String framing, String first, String second, String registered)
            throws Exception {
        settings = Map.of("peer-framing", framing);
        Member one = start(1, first, certified(HOST));
        Member two = start(2, second, certified(HOST));
        URI wrong = second.equals(registered)
                ? freeUrl(registered)
                : URI.create(registered + "://" + two.url.getAuthority());
        connectOneWay(one, two, wrong);

        assertDelivers(one, two);
        assertThat(call(one, wrong)).isEqualTo(OK);
        assertThat(sendSnapshot(one)).isEqualTo(OK);
        assertThat(two.events.next()).isEqualTo("a snapshot begins");
    }

    @Test
    void keepsLinkUntilReplacementConnects() throws Exception {
        Member one = start(1, "http", new ClearText());
        Member two = start(2, "http", new ClearText());
        connectOneWay(one, two, two.url);
        assertDelivers(one, two);

        URI secure = URI.create("https://" + two.url.getAuthority());
        one.transport.setPeer(2, List.of(secure));
        assertThat(call(one, secure)).as("an RPC to a TLS URL needs TLS").isNotEqualTo(OK);
        assertDelivers(one, two);

        // Two processes with one ID would keep replacing each other's streams to the first member.
        settings = Map.of("peer-dial-back", "false");
        Member moved = start(2, "http", new ClearText());
        moved.transport.setPeer(1, List.of(freeUrl("http")));
        one.transport.setPeer(2, List.of(moved.url));
        assertThat(one.events.next()).isEqualTo("2 is gone");
        await(() -> one.transport.send(2, Lane.URGENT, List.of("moved".getBytes(UTF_8))) && moved.events.hasNext());
        assertThat(moved.events.next()).isEqualTo("1 says moved");
    }

    @Test
    void returnsToDialedConnectionsAfterUrlIsCorrected() throws Exception {
        Member one = start(1, "http", new ClearText());
        Member two = start(2, "http", new ClearText());
        connectOneWay(one, two, freeUrl("http"));
        assertDelivers(one, two);

        one.transport.setPeer(2, List.of(two.url));
        assertThat(one.events.next()).isEqualTo("2 is gone");
        await(() -> one.transport.send(2, Lane.URGENT, List.of("again".getBytes(UTF_8))) && two.events.hasNext());
    }

    @Test
    void reachesMemberThatReplacedEtcd() throws Exception {
        Member one = start(1, "http", new ClearText());
        URI wrong = freeUrl("http");
        one.transport.setPeer(2, List.of(wrong));
        try (Socket etcd = new Socket(HOST, one.url.getPort());
                Socket appends = new Socket(HOST, one.url.getPort())) {
            String request = """
                    GET /raft/stream/message/2 HTTP/1.1\r
                    X-Server-Version: 3.7.0\r
                    X-Etcd-Cluster-ID: c1\r
                    X-Raft-To: 1\r
                    \r
                    """;
            etcd.getOutputStream().write(request.getBytes(UTF_8));
            await(() -> one.transport.language(2) == PeerLanguage.ETCD);
            appends.getOutputStream().write(request.replace("message", "msgapp").getBytes(UTF_8));
            await(() -> one.transport.activeNanos(2) >= 0);
        }
        Member two = start(2, "http", new ClearText());
        connectOneWay(one, two, wrong);

        await(() -> one.transport.language(2) == PeerLanguage.OWN);
        assertDelivers(one, two);
    }

    @Test
    void etcdMemberThatCannotDialIsActiveOnlyWhileItsUrlWorks() throws Exception {
        Member one = start(1, "http", new ClearText());
        try (EtcdNeighbour etcd = new EtcdNeighbour(0xc1, 2)) {
            one.transport.setPeer(2, List.of(etcd.url()));
            await(() -> one.transport.activeNanos(2) >= 0);

            one.transport.setPeer(2, List.of(freeUrl("http")));
            await(() -> one.transport.activeNanos(2) < 0);

            one.transport.setPeer(2, List.of(etcd.url()));
            await(() -> one.transport.activeNanos(2) >= 0);
        }
    }

    @Test
    void sendsNothingToCertificateForAnotherHost() throws IOException {
        Member one = start(1, "https", certified(HOST));
        URI wrong = failingUrl("https");
        connectOneWay(one, start(2, "https", certified("other.test")), wrong);

        assertStaysUnreachable(one, wrong);
    }

    /** The first member's server certificate is valid, but the second member does not admit its client certificate. */
    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void memberThatDialsBackChecksClientCertificate(String registered) throws IOException {
        TlsMaterial valid = certified(HOST).material;
        TlsMaterial refused = new TlsMaterial(
                valid.own(),
                key("refused", HOST),
                valid.certificates(),
                valid.clients(),
                valid.servers(),
                valid.rules(),
                1);
        Member one = start(1, "https", new Tls(refused));
        URI wrong = failingUrl(registered);
        connectOneWay(one, start(2, "https", certified(HOST)), wrong);

        assertStaysUnreachable(one, wrong);
    }

    @Test
    void sendsNoTlsRpcToUnverifiedCertificate() throws Exception {
        TlsMaterial valid = certified(HOST).material;
        var any =
                (X509ExtendedTrustManager) InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0];
        Tls automatic =
                new Tls(new TlsMaterial(valid.own(), valid.own(), ClientCertificates.NONE, any, any, valid.rules(), 1));
        Member one = start(1, "https", automatic);
        Member two = start(2, "https", automatic);
        URI wrong = freeUrl("https");
        connectOneWay(one, two, wrong);

        assertDelivers(one, two);
        assertThat(call(one, wrong)).contains("refused");
    }

    @Test
    void sendsNothingToRemovedMember() {
        Member one = start(1, "http", new ClearText());
        URI wrong = freeUrl("http");
        connectOneWay(one, start(2, "http", new ClearText()), wrong);
        await(() -> call(one, wrong).equals(OK));

        one.transport.removePeer(2);
        assertUnreachable(one, wrong);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eitherMemberCanDisableDialBack(boolean first) throws IOException {
        settings = Map.of("peer-dial-back", String.valueOf(!first));
        Member one = start(1, "http", new ClearText());
        settings = Map.of("peer-dial-back", String.valueOf(first));
        URI wrong = failingUrl("http");
        connectOneWay(one, start(2, "http", new ClearText()), wrong);

        assertStaysUnreachable(one, wrong);
    }

    @Test
    void sendsNoPlaintextToMemberWithTlsUrl() throws IOException {
        Member one = start(1, "http", certified(HOST));
        URI wrong = failingUrl("https");
        connectOneWay(one, start(2, "http", new ClearText()), wrong);

        assertStaysUnreachable(one, wrong);
    }

    @Test
    void secondProcessWithSameIdReceivesNothingWhileOneUrlWorks() throws Exception {
        Member one = start(1, "http", new ClearText());
        Member two = start(2, "http", new ClearText());
        two.transport.setPeer(1, List.of(freeUrl("http")));
        URI dead = freeUrl("http");
        one.transport.setPeer(2, List.of(dead, two.url));
        assertDelivers(one, two);
        Member copy = start(2, "http", new ClearText());
        copy.transport.setPeer(1, List.of(one.url));
        await(() -> copy.transport.activeNanos(1) >= 0);

        assertThat(call(one, dead)).contains("refused");
        assertThat(sendSnapshot(one)).isEqualTo(OK);
        await(() -> two.events.hasSeen("a snapshot begins"));
        assertThat(copy.events.hasSeen("a snapshot begins")).isFalse();
    }

    /** A new firewall rule usually spares the established connections. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void carriesRpcsAndSnapshotsIfOnlyNewDialsFail(boolean afterConnect) throws Exception {
        AtomicBoolean blocked = new AtomicBoolean();
        Member one = start(1, "http", new ClearText());
        Member two = start(2, "http", new ClearText());
        ServerSocket proxy = listen(from -> {
            if (blocked.get()) {
                from.close();
                return;
            }
            Socket to = new Socket(HOST, two.url.getPort());
            sockets.addAll(List.of(from, to));
            inBackground(() -> from.getInputStream().transferTo(to.getOutputStream()));
            inBackground(() -> to.getInputStream().transferTo(from.getOutputStream()));
        });
        URI url = URI.create("http://" + HOST + ":" + proxy.getLocalPort());
        connectOneWay(one, two, url);
        assertDelivers(one, two);

        blocked.set(true);
        if (!afterConnect) {
            proxy.close();
        }
        await(() -> call(one, url).equals(OK));
        await(() -> sendSnapshot(one).equals(OK));

        if (afterConnect) {
            int before = sockets.size();
            blocked.set(false);
            // The probe and the RPC connection add two sockets each.
            await(() -> call(one, url).equals(OK) && sockets.size() >= before + 4);
            assertThat(one.events.hasSeen("2 is gone")).isFalse();
        }
    }

    @Test
    void memberAtOutdatedUrlDoesNotRespondForItsOwner() {
        Member one = start(1, "http", new ClearText());
        Member three = start(3, "http", new ClearText());
        one.transport.setPeer(2, List.of(three.url));
        assertThat(call(one, three.url)).contains("member ID mismatch");

        three.transport.removePeer(2);
        assertThat(call(one, three.url)).isEqualTo(OK);
    }

    private interface SocketHandler {
        void accepted(Socket socket) throws IOException;
    }

    private ServerSocket listen(SocketHandler handler) throws IOException {
        ServerSocket server = new ServerSocket(Ports.free().peer(), 50, InetAddress.getByName(HOST));
        sockets.add(server);
        inBackground(() -> {
            while (true) {
                handler.accepted(server.accept());
            }
        });
        return server;
    }

    /** Runs a task that ends with an exception when its socket is closed. */
    private static void inBackground(Callable<?> task) {
        Thread.startVirtualThread(new FutureTask<>(task));
    }

    /** Returns a URL that counts and closes its connections. */
    private URI failingUrl(String scheme) throws IOException {
        ServerSocket server = listen(socket -> {
            socket.close();
            failedDials.incrementAndGet();
        });
        return URI.create(scheme + "://" + HOST + ":" + server.getLocalPort());
    }

    /** Waits for several dials of each lane first, because a link tries a reverse connection between two dials. */
    private void assertStaysUnreachable(Member from, URI url) {
        failedDials.set(0);
        await(() -> failedDials.get() >= 3 * Lane.values().length);
        assertUnreachable(from, url);
    }

    private static void connectOneWay(Member one, Member two, URI registered) {
        one.transport.setPeer(2, List.of(registered));
        two.transport.setPeer(1, List.of(one.url));
        await(() -> two.transport.activeNanos(1) >= 0);
    }

    private static void assertDelivers(Member from, Member to) throws InterruptedException {
        await(() -> from.transport.activeNanos(to.id) >= 0);
        for (Lane lane : Lane.values()) {
            String text = lane.name().repeat(1000);
            assertThat(from.transport.send(to.id, lane, List.of(text.getBytes(UTF_8))))
                    .isTrue();
            assertThat(to.events.next()).isEqualTo(from.id + " says " + text);
        }
    }

    private static void assertUnreachable(Member from, URI url) {
        assertThat(call(from, url)).isNotEqualTo(OK);
        assertThat(sendSnapshot(from)).isNotEqualTo(OK);
        assertThat(from.transport.activeNanos(2)).isNegative();
    }

    private static String call(Member from, URI url) {
        return outcome((Completion<byte[]> done) -> from.transport.call(url, "echo", new byte[1], done));
    }

    private static String sendSnapshot(Member from) {
        var source = Channels.newChannel(new ByteArrayInputStream(new byte[4 << 20]));
        return outcome((Completion<Void> done) -> from.transport.sendSnapshot(2, new byte[1], source, done));
    }

    private static <T> String outcome(Consumer<Completion<T>> operation) {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        operation.accept(new Completion<>() {
            @Override
            public void done(T result) {
                outcome.complete(OK);
            }

            @Override
            public void failed(ClusterException cause) {
                outcome.complete(cause.getMessage());
            }
        });
        await(outcome::isDone);
        return outcome.join();
    }

    private static void await(BooleanSupplier condition) {
        Poll.untilSuccess(
                "the peer transport",
                Duration.ofSeconds(30),
                () -> assertThat(condition.getAsBoolean()).isTrue());
    }

    private Member start(long id, String scheme, Authenticator authenticator) {
        URI url = freeUrl(scheme);
        GrpcPeerTransportProvider provider = new GrpcPeerTransportProvider();
        PeerTransport transport = provider.open(
                provider.configSpec().read(settings),
                new PeerTransportContext(
                        SimHost.alone(id),
                        new MemberIdentity(0xc1, id),
                        List.of(url),
                        List.of(url),
                        authenticator,
                        1 << 20));
        started.add(transport);
        RecordingPeerHandler events = new RecordingPeerHandler();
        transport.start(events);
        return new Member(id, url, transport, events);
    }

    private static URI freeUrl(String scheme) {
        return URI.create(scheme + "://" + HOST + ":" + Ports.free().peer());
    }

    private static CertifiedKey key(String name, String host) {
        IssuedCertificate issued = CA.certificate(name).hosts(host).issue();
        return new CertifiedKey(List.of(issued.chain()), issued.key());
    }

    private static Tls certified(String host) {
        return new Tls(TlsMaterial.of(key("member", host), List.of(CA.certificate()), ClientCertificates.REQUIRED, 1));
    }

    /** Admits only certificates with the common name {@code member}. */
    private record Tls(TlsMaterial material) implements Authenticator {
        @Override
        public Optional<TlsMaterial> tls(Listener listener) {
            return Optional.of(material);
        }

        @Override
        public CompletionStage<Optional<String>> admit(
                Listener listener, List<X509Certificate> chain, InetAddress remote) {
            String subject = chain.getFirst().getSubjectX500Principal().getName();
            return CompletableFuture.completedFuture(Optional.of(subject).filter(name -> !name.contains("member")));
        }

        @Override
        public Identity identify(Credentials credentials) {
            return new ClearText().identify(credentials);
        }

        @Override
        public void close() {}
    }
}
