package dev.quoin.transport.http.json;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Transcodes one protobuf message to JSON incrementally. The input may be split at any byte. Not thread-safe.
 *
 * <p>Fields have the names from the proto file. Bytes are written in base64, 64-bit numbers as quoted strings, and enum
 * values by name. Unknown fields and fields with default values are omitted.
 *
 * <p>Fields are written in the order of the input. The elements of a repeated field must therefore be adjacent, and
 * other fields must occur only once. Only string fields are buffered; they hold names and URLs.
 */
public final class ResponseJson {
    /** The number of bytes that are encoded in one step. A multiple of 3, so that base64 needs no padding. */
    private static final int BLOCK = 3 << 10;

    private static final byte[] NONE = {};

    private enum State {
        START,
        TAG,
        NUMBER,
        LENGTH,
        BYTES,
        STRING,
        SKIP,
        COMPLETE
    }

    /** A message that has begun. */
    private static final class Frame {
        final @Nullable Frame outer;
        final Descriptor type;
        final long end;
        final BitSet written = new BitSet();

        @Nullable
        FieldDescriptor last;

        Frame(@Nullable Frame outer, Descriptor type, long end) {
            this.outer = outer;
            this.type = type;
            this.end = end;
        }
    }

    private final boolean omitsBytes;
    private long omitted;

    private Frame frame;
    private State state = State.START;
    private long position;
    /** The current field, or null if it is unknown. */
    private @Nullable FieldDescriptor field;
    /** The position after the current length-delimited value, which may be a packed list of numbers. */
    private long valueEnd;

    private long varint;
    private int shift;
    /** The bytes that do not fill a base64 group yet. */
    private byte[] carried = NONE;

    private final ByteArrayOutputStream text = new ByteArrayOutputStream(0);

    /** Creates a transcoder for a message of the given type and encoded size. */
    public ResponseJson(Descriptor type, int size) {
        this(type, size, false);
    }

    private ResponseJson(Descriptor type, int size, boolean omitsBytes) {
        frame = new Frame(null, type, size);
        this.omitsBytes = omitsBytes;
    }

    /** Creates a transcoder that finds the length of the JSON cheaply: it counts byte strings without writing them. */
    public static ResponseJson measuring(Descriptor type, int size) {
        return new ResponseJson(type, size, true);
    }

    /** Returns the length of the JSON that was counted but not written. */
    public long omitted() {
        return omitted;
    }

    /** Returns a text as a JSON string literal. */
    public static String quoted(String text) {
        StringWriter quoted = new StringWriter();
        try {
            new JsonWriter(quoted).value(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return quoted.toString();
    }

    /** Returns true if the whole message has been written. */
    public boolean isComplete() {
        return state == State.COMPLETE;
    }

    /**
     * Consumes input until it is exhausted, the message is complete, or the output holds at least {@code enough} bytes.
     *
     * @throws IllegalArgumentException if the input is malformed
     */
    public void convert(ByteBuffer in, ByteBuf out, int enough) {
        if (state == State.START) {
            out.writeByte('{');
            endValue(out);
        }
        while (in.hasRemaining() && !isComplete() && out.readableBytes() < enough) {
            if (state == State.BYTES || state == State.STRING || state == State.SKIP) {
                payload(in, out);
            } else if (readVarint(in)) {
                long value = varint;
                varint = 0;
                shift = 0;
                switch (state) {
                    case TAG -> tag((int) value);
                    case NUMBER -> number(value, out);
                    default -> length(value, out);
                }
            }
        }
    }

    /** Reads one byte of a varint, and returns true if it was the last. */
    private boolean readVarint(ByteBuffer in) {
        require(position++ < frame.end && shift < Long.SIZE, "a truncated number");
        byte next = in.get();
        varint |= (next & 0x7fL) << shift;
        shift += 7;
        return next >= 0;
    }

    private void tag(int tag) {
        require(position < frame.end, "a field without a value");
        field = frame.type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
        valueEnd = position;
        int wireType = WireFormat.getTagWireType(tag);
        switch (wireType) {
            case WireFormat.WIRETYPE_VARINT -> state = State.NUMBER;
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> state = State.LENGTH;
            default -> {
                // The API has no fixed-width fields.
                boolean isLong = wireType == WireFormat.WIRETYPE_FIXED64;
                require(field == null && (isLong || wireType == WireFormat.WIRETYPE_FIXED32), "a wrong wire type");
                beginPayload(isLong ? Long.BYTES : Integer.BYTES);
                state = State.SKIP;
            }
        }
    }

    private void number(long value, ByteBuf out) {
        FieldDescriptor known = field;
        if (known != null && name(known, value == 0, out)) {
            ascii(numberText(known, value), out);
        }
        if (position >= valueEnd) {
            endValue(out);
        }
    }

    private static String numberText(FieldDescriptor field, long value) {
        return switch (field.getType()) {
            case BOOL -> Boolean.toString(value != 0);
            case INT32 -> Integer.toString((int) value);
            case UINT32 -> Integer.toUnsignedString((int) value);
            case INT64 -> "\"" + value + "\"";
            case UINT64 -> "\"" + Long.toUnsignedString(value) + "\"";
            case ENUM -> {
                EnumValueDescriptor constant = field.getEnumType().findValueByNumber((int) value);
                yield constant == null ? Integer.toString((int) value) : "\"" + constant.getName() + "\"";
            }
            default -> throw new IllegalArgumentException("cannot write " + field.getFullName() + " as a number");
        };
    }

    private void beginPayload(long length) {
        require(length >= 0 && length <= frame.end - position, "a field that exceeds its message");
        valueEnd = position + length;
    }

    private void length(long length, ByteBuf out) {
        beginPayload(length);
        FieldDescriptor known = field;
        if (known != null && known.isPackable()) {
            state = State.NUMBER;
        } else if (known == null || !name(known, length == 0, out)) {
            state = State.SKIP;
        } else if (known.getType() == FieldDescriptor.Type.MESSAGE) {
            out.writeByte('{');
            frame = new Frame(frame, known.getMessageType(), valueEnd);
            state = State.TAG;
        } else if (known.getType() == FieldDescriptor.Type.BYTES && omitsBytes) {
            ascii("\"\"", out);
            omitted += Math.ceilDiv(length, 3) * 4;
            state = State.SKIP;
        } else if (known.getType() == FieldDescriptor.Type.BYTES) {
            out.writeByte('"');
            state = State.BYTES;
        } else {
            require(known.getType() == FieldDescriptor.Type.STRING, "a wrong wire type");
            state = State.STRING;
        }
        if (length == 0) {
            endValue(out);
        }
    }

    private void payload(ByteBuffer in, ByteBuf out) {
        int length = (int) Math.min(Math.min(in.remaining(), BLOCK), valueEnd - position);
        byte[] block = NONE;
        if (state == State.SKIP) {
            in.position(in.position() + length);
        } else {
            block = Arrays.copyOf(carried, carried.length + length);
            in.get(block, carried.length, length);
        }
        position += length;
        if (state == State.STRING) {
            text.writeBytes(block);
        } else if (state == State.BYTES) {
            int whole = position == valueEnd ? block.length : block.length / 3 * 3;
            out.writeBytes(Base64.getEncoder().encode(ByteBuffer.wrap(block, 0, whole)));
            carried = whole == block.length ? NONE : Arrays.copyOfRange(block, whole, block.length);
        }
        if (position == valueEnd) {
            endValue(out);
        }
    }

    /** Writes the separator and the name that precede a value. Returns false if the value is omitted. */
    private boolean name(FieldDescriptor next, boolean isDefault, ByteBuf out) {
        if (isDefault
                && !next.isRepeated()
                && !next.hasPresence()
                && !frame.type.getOptions().getMapEntry()) {
            return false;
        }
        if (next.isRepeated() && Objects.equals(next, frame.last)) {
            out.writeByte(',');
            return true;
        }
        require(!frame.written.get(next.getIndex()), "a field that occurs twice");
        frame.written.set(next.getIndex());
        if (frame.last != null) {
            endList(out);
            out.writeByte(',');
        }
        frame.last = next;
        out.writeByte('"');
        ascii(next.getName(), out);
        ascii(next.isRepeated() ? "\":[" : "\":", out);
        return true;
    }

    private void endList(ByteBuf out) {
        if (frame.last != null && frame.last.isRepeated()) {
            out.writeByte(']');
        }
    }

    /** Ends the current value, and all messages that end with it. */
    private void endValue(ByteBuf out) {
        if (state == State.BYTES) {
            out.writeByte('"');
        } else if (state == State.STRING) {
            string(text.toString(StandardCharsets.UTF_8), out);
            text.reset();
        }
        state = State.TAG;
        while (position == frame.end) {
            endList(out);
            out.writeByte('}');
            if (frame.outer == null) {
                state = State.COMPLETE;
                return;
            }
            frame = frame.outer;
        }
    }

    private static void string(String value, ByteBuf out) {
        for (int i = 0; i < value.length(); i++) {
            char next = value.charAt(i);
            if (next < ' ' || next > '~' || next == '"' || next == '\\') {
                out.writeCharSequence(quoted(value), StandardCharsets.UTF_8);
                return;
            }
        }
        out.writeByte('"');
        ascii(value, out);
        out.writeByte('"');
    }

    private static void ascii(String text, ByteBuf out) {
        out.writeCharSequence(text, StandardCharsets.US_ASCII);
    }

    private void require(boolean condition, String defect) {
        if (!condition) {
            throw new IllegalArgumentException("the encoding of " + frame.type.getName() + " has " + defect);
        }
    }
}
