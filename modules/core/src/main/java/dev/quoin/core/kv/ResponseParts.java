package dev.quoin.core.kv;

import dev.quoin.core.wire.WireBuffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * An encoded message that is held as a list of buffers. The message can therefore be nested in other messages without
 * copying its records.
 */
public final class ResponseParts {
    private final List<ByteBuffer> parts = new ArrayList<>();
    private int size;

    ResponseParts append(ByteBuffer bytes) {
        parts.add(bytes);
        size = Math.addExact(size, bytes.remaining());
        return this;
    }

    /** Appends the content of a buffer, which must not be changed afterwards. */
    ResponseParts append(WireBuffer bytes) {
        return append(bytes.wrap());
    }

    ResponseParts append(ResponseParts other) {
        for (int i = 0; i < other.parts.size(); i++) {
            append(other.parts.get(i));
        }
        return this;
    }

    /** Appends a message field. */
    ResponseParts message(int field, ResponseParts content) {
        return append(new WireBuffer(0).begin(field, content.size)).append(content);
    }

    /** Copies the parts into one array. */
    public byte[] toByteArray() {
        ByteBuffer whole = ByteBuffer.allocate(size);
        for (int i = 0; i < parts.size(); i++) {
            whole.put(parts.get(i));
        }
        return whole.array();
    }
}
