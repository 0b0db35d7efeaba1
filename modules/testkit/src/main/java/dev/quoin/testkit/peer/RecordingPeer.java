package dev.quoin.testkit.peer;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerLanguage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A handler that records its transport's callbacks. It echoes every RPC, with two exceptions: the method {@code refuse}
 * fails, and {@code silent} never responds.
 */
final class RecordingPeer implements PeerHandler {
    /** The handler refuses a stream with this greeting. */
    static final String REFUSED_GREETING = "copy";

    /** The contract's limit, less the suffix of a member that dials. */
    static final int LONGEST_GREETING = 250;

    final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
    final BlockingQueue<byte[]> ofEtcds = new LinkedBlockingQueue<>();
    final BlockingQueue<Long> unreachable = new LinkedBlockingQueue<>();
    final BlockingQueue<Long> exits = new LinkedBlockingQueue<>();
    final BlockingQueue<String> removals = new LinkedBlockingQueue<>();
    final BlockingQueue<String> snapshots = new LinkedBlockingQueue<>();
    final BlockingQueue<String> greetings = new LinkedBlockingQueue<>();
    volatile boolean refusesSnapshots;
    volatile String greeting = "hello";

    @Override
    public byte[] greeting(long to, boolean dials) {
        return PeerCases.bytes(greeting + (dials ? " dials" : ""));
    }

    @Override
    public Optional<String> greeted(long from, Handshake handshake, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        greetings.add(handshake + " from " + from + ": " + text);
        return text.startsWith(REFUSED_GREETING) ? Optional.of("it is a copy") : Optional.empty();
    }

    @Override
    public void received(long from, byte[] message) {
        messages.add(message);
    }

    @Override
    public void received(long from, PeerLanguage language, byte[] message) {
        (language == PeerLanguage.ETCD ? ofEtcds : messages).add(message);
    }

    @Override
    public void unreachable(long memberId) {
        unreachable.add(memberId);
    }

    @Override
    public void exited(long memberId) {
        exits.add(memberId);
    }

    @Override
    public void removed() {
        removals.add("removed");
    }

    @Override
    public SnapshotReceiver snapshot(long from, byte[] message) {
        return new Receiver(new String(message, StandardCharsets.UTF_8));
    }

    @Override
    public SnapshotReceiver snapshot(long from, PeerLanguage language, byte[] message) {
        return snapshot(from, message);
    }

    @Override
    public void called(String method, byte[] request, Completion<byte[]> answer) {
        switch (method) {
            case "refuse" -> answer.failed(new ClusterException(Reason.NO_LEADER, "nobody leads: \u00fc%"));
            case "silent" -> {}
            default -> answer.done(request);
        }
    }

    private final class Receiver implements SnapshotReceiver {
        private final String message;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Receiver(String message) {
            this.message = message;
        }

        @Override
        public void part(ByteBuffer part) throws IOException {
            if (refusesSnapshots) {
                throw new IOException("no room");
            }
            byte[] copy = new byte[part.remaining()];
            part.get(copy);
            bytes.write(copy);
        }

        @Override
        public void end() {
            snapshots.add(message + " " + bytes.size() + " " + Arrays.hashCode(bytes.toByteArray()));
        }

        @Override
        public void broken() {
            snapshots.add(message + " broken");
        }
    }
}
