package dev.quoin.core.kv;

import dev.quoin.core.wire.Wire;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Assembles a response in chunks, so that a large response needs neither one large array nor an extra copy. The chunks
 * come from an allocator, usually the transport's. Used by one thread at a time.
 */
public final class ResponseChunks {
    private static final int FIRST = 4 << 10;
    /** The chunk size in a large response. A larger record spans chunks, so that the transport's pool covers it. */
    public static final int LARGEST = 256 << 10;

    private final IntFunction<ByteBuffer> allocator;
    private final int largest;
    private final List<ByteBuffer> full = new ArrayList<>(1);
    private ByteBuffer current;
    private int nextSize;
    private long size;

    /**
     * Creates a response. The first chunk is allocated with size {@code expected}, the expected size of the whole
     * response.
     */
    public ResponseChunks(IntFunction<ByteBuffer> allocator, int expected) {
        this(allocator, expected, LARGEST);
    }

    /** Creates a response whose chunks grow up to the size {@code largest}. */
    ResponseChunks(IntFunction<ByteBuffer> allocator, int expected, int largest) {
        this.largest = largest;
        this.allocator = allocator;
        this.current = allocator.apply(Math.min(expected, largest));
        this.nextSize = Math.min(Math.max(expected, FIRST), largest);
    }

    /** Returns a capacity that usually holds records like this one, until they have reached {@code bytes}. */
    public static int capacityFor(int bytes, ByteBuffer record) {
        return bytes + bytes / 8 + record.remaining();
    }

    /** Writes a message field from a buffer, without changing the buffer's position. */
    public void message(int field, ByteBuffer content) {
        int length = content.remaining();
        begin(field, length);
        append(content, content.position(), length);
    }

    /** Writes the tag and length of a field. The caller must then {@link #append} {@code length} bytes of content. */
    public void begin(int field, int length) {
        int whole = Wire.lengthFieldSize(field, length);
        ensure(whole <= largest ? whole : whole - length);
        Wire.putVarint(current, Wire.tag(field, Wire.LENGTH));
        Wire.putVarint(current, length);
    }

    /** Appends the content of the field that was begun. */
    public void append(ByteBuffer source, int from, int length) {
        for (int done = 0; done < length; ) {
            ensure(1);
            int part = Math.min(length - done, current.remaining());
            current.put(current.position(), source, from + done, part);
            current.position(current.position() + part);
            done += part;
        }
    }

    /** Writes a varint field, unless 0. */
    public void varint(int field, long value) {
        if (value != 0) {
            ensure(Wire.varintFieldSize(field, value));
            Wire.putVarint(current, Wire.tag(field, Wire.VARINT));
            Wire.putVarint(current, value);
        }
    }

    private void ensure(int needed) {
        if (current.remaining() < needed) {
            seal();
            nextSize = Math.min(nextSize * 2, largest);
            current = allocator.apply(Math.max(needed, nextSize));
        }
    }

    private void seal() {
        size += current.flip().remaining();
        if (current.hasRemaining()) {
            full.add(current);
        }
    }

    /** Returns the number of bytes written. */
    public long size() {
        return size + current.position();
    }

    /** Returns the chunks, ready for reading. Nothing may be written afterwards. */
    public List<ByteBuffer> finish() {
        seal();
        return full;
    }
}
