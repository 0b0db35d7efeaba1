package dev.quoin.testkit.peer;

import static dev.quoin.testkit.peer.PeerCases.bytes;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.api.peer.PeerTransportProvider;
import dev.quoin.protocol.raft.Entry;
import dev.quoin.protocol.raft.Message;
import dev.quoin.protocol.raft.MessageType;
import dev.quoin.testkit.peer.EtcdHttp.Head;
import dev.quoin.testkit.peer.PeerHarness.Running;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The conformance kit for peer transports that support etcd's peer protocol. Extend it in addition to
 * {@link PeerTransportConformance}, and supply the provider under test. {@code docs/spi/peer-transport.md} specifies
 * the rules.
 */
public abstract class EtcdLanguageConformance {
    private static final long CLUSTER = PeerHarness.CLUSTER;
    private static final long ETCD = 0xe1;
    private static final long PATIENCE = Duration.ofSeconds(30).toNanos();
    private static final byte[] HEARTBEAT =
            message(MessageType.MsgHeartbeat).setCommit(7).build().toByteArray();

    private PeerHarness harness;
    private EtcdNeighbour etcd;

    /** Constructor for subclasses. */
    @SuppressWarnings("NullAway.Init") // JUnit calls open before each test
    protected EtcdLanguageConformance() {}

    /** Returns the provider under test. */
    protected abstract PeerTransportProvider provider();

    @BeforeEach
    void open() {
        harness = new PeerHarness(provider());
        etcd = new EtcdNeighbour(CLUSTER, ETCD);
    }

    @AfterEach
    void close() {
        harness.close();
        etcd.close();
    }

    private static Message.Builder message(MessageType type) {
        return Message.newBuilder().setType(type).setFrom(ETCD).setTo(1).setTerm(3);
    }

    private static void until(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + PATIENCE;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("timed out waiting for: " + what);
            }
            Thread.onSpinWait();
            Thread.yield();
        }
    }

    /** Starts a Quoin member and waits until it has detected that its peer runs etcd. */
    private Running quoin() {
        Running quoin = harness.start(CLUSTER, 1);
        quoin.transport().setPeer(ETCD, List.of(etcd.url()));
        until("detection of the etcd peer", () -> quoin.transport().language(ETCD) == PeerLanguage.ETCD);
        return quoin;
    }

    @Test
    void messagesGoByTheStreamThatTheEtcdHasDialledAndBeforeByRequests() throws Exception {
        Running quoin = quoin();
        assertThat(quoin.transport().send(ETCD, Lane.URGENT, PeerLanguage.ETCD, List.of(HEARTBEAT)))
                .isTrue();
        assertThat(PeerHarness.next(etcd.posts, "a request")).isEqualTo(HEARTBEAT);
        try (EtcdHttp stream = etcd.dial(quoin.url(), "message", 1);
                EtcdHttp appends = etcd.dial(quoin.url(), "msgapp", 1)) {
            Head accepted = stream.head();
            assertThat(accepted.status()).isEqualTo(200);
            assertThat(accepted.header("x-server-version")).matches("3\\.\\d+\\.\\d+");
            assertThat(appends.head().status()).isEqualTo(200);
            byte[] append = message(MessageType.MsgApp).setIndex(5).build().toByteArray();
            until("both streams to open", () -> quoin.transport().activeNanos(ETCD) >= 0);
            quoin.transport().send(ETCD, Lane.URGENT, PeerLanguage.ETCD, List.of(HEARTBEAT));
            quoin.transport()
                    .send(
                            ETCD,
                            Lane.BULK,
                            PeerLanguage.ETCD,
                            List.of(Arrays.copyOf(append, 4), Arrays.copyOfRange(append, 4, append.length)));
            assertThat(withoutSignsOfLife(stream)).isEqualTo(HEARTBEAT);
            int form = appends.octet();
            while (form == 0) {
                form = appends.octet();
            }
            assertThat(form).isEqualTo(2);
            assertThat(appends.message()).isEqualTo(append);
        }
    }

    private static byte[] withoutSignsOfLife(EtcdHttp stream) throws IOException {
        byte[] next = stream.message();
        while (Message.parseFrom(next).getFrom() == 0) {
            next = stream.message();
        }
        return next;
    }

    @Test
    void aReaderHearsFromTheStreamWithinItsTimeLimit() throws Exception {
        Running quoin = quoin();
        try (EtcdHttp stream = etcd.dial(quoin.url(), "message", 1)) {
            stream.head();
            long begun = System.nanoTime();
            Message sign = Message.parseFrom(stream.message());
            assertThat(sign.getType()).isEqualTo(MessageType.MsgHeartbeat);
            assertThat(sign.getTo()).isZero();
            assertThat(System.nanoTime() - begun)
                    .isLessThan(Duration.ofSeconds(5).toNanos());
        }
    }

    @Test
    void allFormsOfAppendsAreUnderstood() throws Exception {
        Running quoin = quoin();
        EtcdHttp stream = PeerHarness.next(etcd.appends, "the stream of appends");
        Entry first = Entry.newBuilder().setTerm(3).setIndex(6).build();
        Entry second = first.toBuilder()
                .setIndex(7)
                .setData(ByteString.copyFromUtf8("x"))
                .build();
        Message whole = message(MessageType.MsgApp)
                .setLogTerm(3)
                .setIndex(5)
                .addEntries(first)
                .setCommit(4)
                .build();
        stream.write(new byte[] {0});
        stream.write(new byte[] {2});
        stream.write(sized(whole.toByteArray()));
        stream.write(new byte[] {1});
        stream.write(number(1));
        // Splits the stream at every byte, as a network might.
        for (byte octet : sized(second.toByteArray())) {
            stream.write(new byte[] {octet});
        }
        stream.write(number(6));
        assertThat(Message.parseFrom(PeerHarness.next(quoin.told().ofEtcds, "the whole form")))
                .isEqualTo(whole);
        assertThat(Message.parseFrom(PeerHarness.next(quoin.told().ofEtcds, "the short form")))
                .isEqualTo(message(MessageType.MsgApp)
                        .setLogTerm(3)
                        .setIndex(6)
                        .addEntries(second)
                        .setCommit(6)
                        .build());
    }

    @Test
    @Tag("full")
    void aStreamThatIsCutOrDamagedOrFallsSilentIsDialledAgain() throws Exception {
        Running quoin = quoin();
        EtcdHttp cut = PeerHarness.next(etcd.messages, "the first stream");
        cut.write(Arrays.copyOf(sized(HEARTBEAT), 10));
        cut.close();
        EtcdHttp damaged = PeerHarness.next(etcd.messages, "the stream after one that was cut");
        damaged.write(number(-1));
        EtcdHttp silent = PeerHarness.next(etcd.messages, "the stream after a damaged one");
        EtcdHttp last = PeerHarness.next(etcd.messages, "the stream after a silent one");
        last.write(sized(HEARTBEAT));
        assertThat(PeerHarness.next(quoin.told().ofEtcds, "a message")).isEqualTo(HEARTBEAT);
        silent.close();
    }

    @Test
    void refusalsHaveTheStatusAndTheWordsOfAnEtcd() throws Exception {
        Running quoin = quoin();
        assertRefused(etcd.dial(quoin.url(), "message", 9), 412, "to field mismatch\n");
        try (EtcdNeighbour foreign = new EtcdNeighbour(0xbad, 0xe2)) {
            assertRefused(foreign.dial(quoin.url(), "message", 1), 412, "cluster ID mismatch\n");
            assertRefused(foreign.post(quoin.url(), "/raft", HEARTBEAT), 412, "cluster ID mismatch\n");
        }
        for (String unknown : List.of("3.4.37", "3.8.0", "nonsense")) {
            etcd.version = unknown;
            assertRefused(etcd.dial(quoin.url(), "msgapp", 1), 412, "incompatible version\n");
        }
        etcd.version = "3.5.33";
        quoin.transport().removePeer(ETCD);
        assertRefused(etcd.dial(quoin.url(), "message", 1), 410, "removed member\n");
        assertRefused(etcd.post(quoin.url(), "/raft", HEARTBEAT), 403, "cannot process message from removed member\n");
    }

    private static void assertRefused(EtcdHttp connection, int status, String text) throws IOException {
        try (connection) {
            Head head = connection.head();
            assertThat(head.status()).isEqualTo(status);
            // etcd exits if it cannot parse this header.
            assertThat(head.header("x-server-version")).matches("3\\.\\d+\\.\\d+");
            assertThat(new String(connection.body(head), US_ASCII)).isEqualTo(text);
        }
    }

    @Test
    void aMemberThatWasRemovedIsToldByAnEtcdToo() throws Exception {
        etcd.refusal = "410 Gone";
        Running quoin = quoin();
        PeerHarness.next(quoin.told().removals, "the removal notification");
    }

    @Test
    void anEtcdThatIsNotKnownIsAnswered() throws Exception {
        Running quoin = harness.start(CLUSTER, 1);
        try (EtcdHttp stream = etcd.dial(quoin.url(), "message", 1)) {
            assertThat(stream.head().status()).isEqualTo(200);
            EtcdHttp read = PeerHarness.next(etcd.messages, "the dial-back");
            read.write(sized(HEARTBEAT));
            PeerHarness.next(quoin.told().ofEtcds, "a message");
        }
    }

    @Test
    void aSnapshotGoesBehindItsMessage() throws Exception {
        Running quoin = quoin();
        byte[] file = new byte[3 << 20];
        Arrays.fill(file, (byte) 5);
        assertThat(snapshot(quoin, file)).succeedsWithin(Duration.ofSeconds(30));
        byte[] body = PeerHarness.next(etcd.snapshots, "the snapshot");
        assertThat(Arrays.copyOf(body, 12)).isEqualTo(sized(bytes("head")));
        assertThat(Arrays.copyOfRange(body, 12, body.length)).isEqualTo(file);

        etcd.snapshotStatus = 500;
        CompletableFuture<Void> refused = snapshot(quoin, file);
        assertThatThrownBy(refused::get).isInstanceOf(ExecutionException.class);
    }

    @Test
    void sendsSnapshotToSecondUrlIfFirstIsUnreachable() {
        Running quoin = quoin();
        quoin.transport().setPeer(ETCD, List.of(PeerHarness.freeUrl(), etcd.url()));

        assertThat(snapshot(quoin, new byte[1])).succeedsWithin(Duration.ofSeconds(30));
    }

    private static CompletableFuture<Void> snapshot(Running quoin, byte[] file) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        quoin.transport()
                .sendSnapshot(
                        ETCD,
                        PeerLanguage.ETCD,
                        bytes("head"),
                        Channels.newChannel(new ByteArrayInputStream(file)),
                        PeerCases.completing(done));
        return done;
    }

    @Test
    void aSnapshotIsTakenWholeOrNotAtAll() throws Exception {
        Running quoin = quoin();
        byte[] body = join(sized(bytes("head")), new byte[100_000]);
        try (EtcdHttp sent = etcd.post(quoin.url(), "/raft/snapshot", body)) {
            assertThat(sent.head().status()).isEqualTo(204);
        }
        assertThat(PeerHarness.next(quoin.told().snapshots, "the snapshot")).startsWith("head 100000 ");

        try (EtcdHttp early = EtcdNeighbour.connect(quoin.url())) {
            String[] headers = etcd.headers(CLUSTER, 1);
            headers[headers.length - 1] = "Content-Length: " + body.length;
            early.write("POST /raft/snapshot HTTP/1.1", headers);
            early.write(Arrays.copyOf(body, 50_000));
        }
        assertThat(PeerHarness.next(quoin.told().snapshots, "the snapshot abort"))
                .isEqualTo("head broken");
    }

    /** The transport switches protocols automatically, in either direction. */
    @Test
    void aMemberThatComesBackAsAQuoinIsSpokenToAsOne() throws Exception {
        Running quoin = quoin();
        int port = etcd.url().getPort();
        PeerHarness.next(etcd.messages, "a stream").close();
        etcd.close();
        Running other = harness.start(CLUSTER, ETCD, URI.create("http://127.0.0.1:" + port));
        other.knows(quoin);
        PeerHarness.sendUntilTaken(quoin, other, Lane.URGENT, bytes("hello"));
        assertThat(PeerHarness.next(other.told().messages, "a message"))
                .asString()
                .isEqualTo("hello");
        assertThat(quoin.transport().language(ETCD)).isEqualTo(PeerLanguage.OWN);
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    private static byte[] sized(byte[] message) {
        return join(number(message.length), message);
    }

    private static byte[] join(byte[] one, byte[] other) {
        return ByteBuffer.allocate(one.length + other.length)
                .put(one)
                .put(other)
                .array();
    }
}
