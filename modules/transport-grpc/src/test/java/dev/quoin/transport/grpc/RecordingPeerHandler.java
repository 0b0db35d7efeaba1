package dev.quoin.transport.grpc;

import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A peer handler that records its callbacks. */
final class RecordingPeerHandler implements PeerHandler {
    private static final long TIMEOUT_SECONDS = 30;

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    boolean hasSeen(String event) {
        return events.contains(event);
    }

    boolean hasNext() {
        return !events.isEmpty();
    }

    /** Returns the next recorded callback. */
    String next() throws InterruptedException {
        return String.valueOf(events.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    @Override
    public void received(long from, byte[] message) {
        events.add(from + " says " + new String(message, StandardCharsets.UTF_8));
    }

    @Override
    public void unreachable(long memberId) {
        events.add(memberId + " is gone");
    }

    @Override
    public void removed() {
        events.add("removed");
    }

    @Override
    public SnapshotReceiver snapshot(long from, byte[] message) {
        events.add("a snapshot begins");
        return new SnapshotReceiver() {
            @Override
            public void part(ByteBuffer bytes) {
                events.add("a part of it");
            }

            @Override
            public void end() {
                events.add("it ends");
            }

            @Override
            public void broken() {
                events.add("it breaks");
            }
        };
    }

    @Override
    public void called(String method, byte[] request, Completion<byte[]> response) {
        response.done(request);
    }
}
