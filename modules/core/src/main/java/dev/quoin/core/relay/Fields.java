package dev.quoin.core.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.core.wire.WireReader;
import java.nio.ByteBuffer;

/** The fields of a relay message, which has the protobuf encoding. Absent fields are 0 or empty. */
final class Fields {
    private static final int COUNT = 16;

    private final long[] numbers = new long[COUNT];
    private final ByteBuffer[] slices = new ByteBuffer[COUNT];

    /** Parses a message without copying it. Ignores the fields that a later release has added. */
    Fields(byte[] message) {
        WireReader in = new WireReader().reset(ByteBuffer.wrap(message));
        while (in.next()) {
            if (in.field() >= COUNT) {
                continue;
            }
            if (in.isLengthDelimited()) {
                slices[in.field()] = ByteBuffer.wrap(message).slice(in.from(), in.to() - in.from());
            } else {
                numbers[in.field()] = in.number();
            }
        }
    }

    long number(int field) {
        return numbers[field];
    }

    boolean hasBytes(int field) {
        return slices[field] != null;
    }

    ByteBuffer bytes(int field) {
        return hasBytes(field) ? slices[field].duplicate() : ByteBuffer.allocate(0);
    }

    String text(int field) {
        return UTF_8.decode(bytes(field)).toString();
    }
}
