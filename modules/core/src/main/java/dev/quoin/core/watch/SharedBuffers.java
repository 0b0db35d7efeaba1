package dev.quoin.core.watch;

import dev.quoin.api.support.ResponseMemory;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Replaces a large buffer of events with an equal one that a transport still holds. Watches that read the same revision
 * at different times then share its memory, as those do that receive it together. Used by the hub.
 */
final class SharedBuffers {
    private static final int MAX_BUFFERS = 256;

    /** By the hash of their content, in the order of their last use. */
    private final SequencedMap<Integer, WeakReference<byte[]>> known = new LinkedHashMap<>();

    /** Returns a buffer with the same content. The array of the argument must never change again. */
    ByteBuffer share(ByteBuffer events) {
        if (!ResponseMemory.isShareable(events)) {
            return events;
        }
        byte[] bytes = events.array();
        int hash = Arrays.hashCode(bytes);
        WeakReference<byte[]> reference = known.get(hash);
        byte[] earlier = reference == null ? null : reference.get();
        byte[] shared = earlier != null && Arrays.equals(earlier, bytes) ? earlier : bytes;
        known.putLast(hash, new WeakReference<>(shared));
        if (known.size() > MAX_BUFFERS) {
            known.pollFirstEntry();
        }
        return ByteBuffer.wrap(shared, events.arrayOffset() + events.position(), events.remaining());
    }
}
