package dev.quoin.benchmarks.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.benchmarks.http2.GrpcCall;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A template for requests that differ only in their keys and values. The template is encoded once, with placeholders
 * for the keys and values. Each request then overwrites the placeholders.
 */
public final class RequestTemplate {
    /** The placeholder byte for values. It occurs in neither keys nor protobuf tags. */
    private static final byte VALUE_MARK = (byte) 0xFF;

    private record KeySlot(int at, long offset) {}

    private final byte[] frame;
    private final List<KeySlot> keys = new ArrayList<>();
    private final List<Integer> values = new ArrayList<>();

    /** Encodes a message that contains {@link #keyMark key} and {@link #valueMark value} placeholders. */
    RequestTemplate(MessageLite message, int valueBytes) {
        frame = Frames.of(List.of(message));
        int at = GrpcCall.PREFIX_BYTES;
        while (at < frame.length) {
            at += slotAt(at, valueBytes);
        }
    }

    private int slotAt(int at, int valueBytes) {
        long number = KeySpace.numberAt(frame, at);
        if (number >= KeySpace.MARK) {
            keys.add(new KeySlot(at, number - KeySpace.MARK));
            return KeySpace.KEY_BYTES;
        }
        if (valueBytes > 0 && isValueMark(at, valueBytes)) {
            values.add(at);
            return valueBytes;
        }
        return 1;
    }

    private boolean isValueMark(int at, int valueBytes) {
        if (at + valueBytes > frame.length) {
            return false;
        }
        for (int i = at; i < at + valueBytes; i++) {
            if (frame[i] != VALUE_MARK) {
                return false;
            }
        }
        return true;
    }

    /** Returns a placeholder for the key at {@code offset} from the request's first key. */
    static ByteString keyMark(long offset) {
        return KeySpace.keyString(KeySpace.MARK + offset);
    }

    /** Returns a placeholder for a value. */
    static ByteString valueMark(int valueBytes) {
        byte[] mark = new byte[valueBytes];
        Arrays.fill(mark, VALUE_MARK);
        return ByteString.copyFrom(mark);
    }

    /** Returns a copy of the frame for one client to reuse. */
    byte[] newFrame() {
        return frame.clone();
    }

    /** Overwrites the start of the request's first value with a timestamp and the writer's number. */
    void stamp(byte[] target, long nanos, int number) {
        ByteBuffer.wrap(target, values.getFirst(), WatchedWriter.STAMP_BYTES)
                .putLong(nanos)
                .putInt(number);
    }

    void fill(byte[] target, long key, ValuePool pool, SplittableRandom random) {
        for (int i = 0; i < keys.size(); i++) {
            KeySlot slot = keys.get(i);
            KeySpace.writeNumber(target, slot.at, key + slot.offset);
        }
        for (int i = 0; i < values.size(); i++) {
            pool.write(target, values.get(i), random);
        }
    }
}
