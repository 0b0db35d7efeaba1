package dev.quoin.core.watch;

import dev.quoin.api.transport.Call;
import dev.quoin.core.wire.WireBuffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends event responses. All events of a revision go into the same response, and a response may hold several revisions.
 * A large response is split only if the watch requested fragments. Per-watch fields precede the events, so that watches
 * can share the encoded events. Used by the hub.
 */
final class EventResponses {
    /** Below this size, copying the events is cheaper than sending them as a separate buffer. */
    private static final int COPIED = 2048;
    /** The encoded size of the fragment flag: its tag and its value. */
    private static final int FRAGMENT_SIZE = 2;

    private final Responses responses;
    private final WatchLimits limits;
    private final SharedBuffers buffers;
    private long sent;

    EventResponses(Responses responses, WatchLimits limits, SharedBuffers buffers) {
        this.buffers = buffers;
        this.responses = responses;
        this.limits = limits;
    }

    /** Returns the number of events sent so far. */
    long sent() {
        return sent;
    }

    void count(long events) {
        sent += events;
    }

    /**
     * Sends a delivery to a watch.
     *
     * @param through the revision for the header of the last response. After that response, the watch has received all
     *     events up to this revision
     * @return false if a revision exceeds the maximum response size; the earlier responses have been sent
     */
    boolean send(Watcher watcher, Delivery delivery, long through) {
        List<Delivery.EventChunk> chunks = delivery.chunks(limits.responseBytes(), buffers);
        for (int i = 0; i < chunks.size(); i++) {
            Delivery.EventChunk chunk = chunks.get(i);
            long revision = chunk.to() == delivery.size() ? through : delivery.revision(chunk.to() - 1);
            if (!send(watcher, delivery, chunk, revision)) {
                return false;
            }
        }
        sent += delivery.size();
        return true;
    }

    private boolean send(Watcher watcher, Delivery delivery, Delivery.EventChunk chunk, long revision) {
        WireBuffer before = responses.beforeEvents(watcher.id(), revision, false);
        long size = before.size() + chunk.bytes();
        boolean several = chunk.to() - chunk.from() > 1;
        if (watcher.options().fragment() && size >= limits.fragmentBytes() && several) {
            sendFragments(watcher, delivery, chunk, revision);
        } else if (size > limits.maxResponseBytes()) {
            return false;
        } else {
            sendOne(watcher, before, chunk);
        }
        return true;
    }

    private void sendFragments(Watcher watcher, Delivery delivery, Delivery.EventChunk chunk, long revision) {
        int overhead = responses.beforeEvents(watcher.id(), revision, false).size() + FRAGMENT_SIZE;
        int begin = chunk.from();
        while (begin < chunk.to()) {
            int end = begin + 1;
            long size = (long) overhead + delivery.encoded(begin).length;
            while (end < chunk.to() && size + delivery.encoded(end).length < limits.fragmentBytes()) {
                size += delivery.encoded(end++).length;
            }
            WireBuffer before = responses.beforeEvents(watcher.id(), revision, end < chunk.to());
            sendOne(watcher, before, delivery.chunk(begin, end, limits.responseBytes(), buffers));
            begin = end;
        }
    }

    private void sendOne(Watcher watcher, WireBuffer before, Delivery.EventChunk chunk) {
        Call call = watcher.stream().call();
        List<ByteBuffer> events = chunk.parts();
        boolean copied = events.size() == 1 && chunk.bytes() < Math.min(COPIED, limits.responseBytes());
        ByteBuffer first = call.allocate(before.size() + (copied ? (int) chunk.bytes() : 0));
        before.writeTo(first);
        if (copied) {
            call.send(first.put(events.getFirst().duplicate()).flip());
            return;
        }
        List<ByteBuffer> parts = new ArrayList<>(events.size() + 1);
        parts.add(first.flip());
        for (int i = 0; i < events.size(); i++) {
            parts.add(events.get(i).duplicate());
        }
        call.send(parts);
    }
}
