package dev.quoin.core.watch;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An ordered list of events to send to one or more watches of the same range. The watches share the encoded events. An
 * instance is valid for one turn of the hub. Used by the hub.
 */
final class Delivery {
    /** Events of at least this size are sent without a copy. Smaller ones are coalesced. */
    private static final int SHARED_FROM = 1024;
    /** The size at which coalescing into one buffer stops. */
    private static final int GATHERED = 64 << 10;

    private final int from;
    private final Watcher.Options options;
    private final SharedRevision[] revisions;
    private final int[] events;
    private final int size;
    private @Nullable List<EventChunk> chunks;

    /**
     * Consecutive events for one response.
     *
     * @param from the index of the first event
     * @param to the index after the last event
     * @param bytes the size of all its events as fields of a response
     * @param parts the encoded events, which are shared and must be duplicated before sending
     */
    record EventChunk(int from, int to, long bytes, List<ByteBuffer> parts) {}

    /** Creates a delivery that starts at index {@code from} of the selection. */
    Delivery(int from, Watcher.Options options, SharedRevision[] revisions, int[] events, int size) {
        this.from = from;
        this.options = options;
        this.revisions = revisions;
        this.events = events;
        this.size = size;
    }

    /**
     * Returns true if another watch can share this delivery. That watch starts at the event index {@code start} and has
     * the options {@code other}.
     */
    boolean suits(int start, Watcher.Options other) {
        return from == start && options.selectsAs(other);
    }

    int size() {
        return size;
    }

    /** Returns the revision of an event. */
    long revision(int index) {
        return revisions[index].revision();
    }

    /** Returns the revision of the last event. */
    long last() {
        return revision(size - 1);
    }

    /** Returns an event encoded as a field of a response. */
    byte[] encoded(int index) {
        return revisions[index].encoded(events[index], options.wantsPrevious(revision(index)));
    }

    /** Splits the events into chunks of whole revisions, each of about {@code responseBytes}. */
    List<EventChunk> chunks(long responseBytes, SharedBuffers buffers) {
        List<EventChunk> known = chunks;
        if (known == null) {
            known = new ArrayList<>(1);
            for (int at = 0; at < size; at = known.getLast().to()) {
                known.add(chunk(at, endOfChunk(at, responseBytes), responseBytes, buffers));
            }
            chunks = known;
        }
        return known;
    }

    private int endOfChunk(int begin, long responseBytes) {
        long bytes = 0;
        int to = begin;
        while (to < size) {
            boolean newRevision = to > begin && revision(to) != revision(to - 1);
            if (newRevision && bytes >= responseBytes) {
                return to;
            }
            bytes += encoded(to).length;
            to++;
        }
        return to;
    }

    /** Returns a subrange of the events as one chunk. */
    EventChunk chunk(int begin, int end, long responseBytes, SharedBuffers buffers) {
        List<ByteBuffer> parts = new ArrayList<>(1);
        long bytes = 0;
        for (int i = begin; i < end; i++) {
            bytes += encoded(i).length;
        }
        long gathered = Math.min(GATHERED, responseBytes);
        // The transports charge each watcher for the small parts of a large response, but only once for a large part.
        long shortBelow = bytes < 2 * gathered ? Math.min(SHARED_FROM, gathered) : gathered;
        int at = begin;
        while (at < end) {
            int length = encoded(at).length;
            int next = at + 1;
            while (next < end
                    && encoded(at).length < shortBelow
                    && encoded(next).length < shortBelow
                    && length < gathered) {
                length += encoded(next++).length;
            }
            parts.add(buffers.share(next == at + 1 ? ByteBuffer.wrap(encoded(at)) : gathered(at, next, length)));
            at = next;
        }
        return new EventChunk(begin, end, bytes, parts);
    }

    private ByteBuffer gathered(int begin, int end, int length) {
        ByteBuffer together = ByteBuffer.allocate(length);
        for (int i = begin; i < end; i++) {
            together.put(encoded(i));
        }
        return together.flip();
    }
}
