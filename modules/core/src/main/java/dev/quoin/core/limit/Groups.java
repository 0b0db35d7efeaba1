package dev.quoin.core.limit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.api.transport.Call;
import dev.quoin.protocol.rpc.RangeRequest;
import java.util.List;
import java.util.Objects;

/** Divides a client's requests into the groups that share a rate. A group affects only the order of the turns. */
final class Groups {
    static final int MAX_LEVELS = 6;

    private static final int MAX_KEY_BYTES = 256;

    private Groups() {}

    /**
     * Returns a request's groups: its kind, and the first three segments of its key. The kind includes the key's depth.
     * The first byte of a segment is a level of its own, which keeps a flood over numbered prefixes in one group.
     */
    static List<Integer> of(Call call, Message request, boolean hasShortDeadline, boolean isPatient) {
        ByteString key = keyOf(request);
        int[] segments = new int[3];
        int[] initials = new int[3];
        int depth = 0;
        for (int at = 0; at < Math.min(key.size(), MAX_KEY_BYTES); at++) {
            byte next = key.byteAt(at);
            if (next == '/') {
                depth += at > 0 ? 1 : 0;
            } else if (depth < segments.length) {
                initials[depth] = initials[depth] == 0 ? next : initials[depth];
                segments[depth] = 31 * segments[depth] + next;
            }
        }
        boolean isList =
                request instanceof RangeRequest range && !range.getRangeEnd().isEmpty();
        int kind = Objects.hash(call.method(), Math.min(depth, 4), isList, hasShortDeadline, isPatient);
        return List.of(kind, initials[0], segments[0], initials[1], segments[1], segments[2]);
    }

    /** Returns the first bytes in a request, which are a key or the name of a lock in every method. */
    private static ByteString keyOf(Message request) {
        for (Object field : request.getAllFields().values()) {
            Object first = field instanceof List<?> list ? list.getFirst() : field;
            if (first instanceof ByteString key) {
                return key;
            } else if (first instanceof Message nested) {
                return keyOf(nested);
            }
        }
        return ByteString.EMPTY;
    }
}
