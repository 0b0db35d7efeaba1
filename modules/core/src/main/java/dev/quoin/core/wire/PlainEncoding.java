package dev.quoin.core.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Removes the constructs on which protobuf decoders disagree: groups, tags of more than 32 bits, and varints of more
 * than 64 bits. No message of the API has such a field, but etcd accepts them as unknown fields and copies them into
 * the log. protobuf-java truncates a long tag, and would take the field for a known one.
 */
public final class PlainEncoding {
    /** The nesting depth beyond which messages are left unchanged. Every parser rejects such a message. */
    private static final int MAX_DEPTH = 1024;

    private PlainEncoding() {}

    /**
     * Returns the message itself if it has none of these constructs, and otherwise a copy without them.
     *
     * @throws WireException if the message is malformed
     */
    public static ByteBuffer of(Nesting nesting, ByteBuffer message) {
        if (isPlain(nesting, message)) {
            return message;
        }
        try {
            return copy(nesting, CodedInputStream.newInstance(message.duplicate()), 0)
                    .wrap();
        } catch (IOException e) {
            throw new WireException(String.valueOf(e.getMessage()));
        }
    }

    private static boolean isPlain(Nesting nesting, ByteBuffer message) {
        try {
            return isPlain(nesting, new WireReader(), message, message.position(), message.limit(), 0);
        } catch (WireException e) {
            return false;
        }
    }

    private static boolean isPlain(Nesting nesting, WireReader fields, ByteBuffer source, int from, int to, int depth) {
        fields.reset(source, from, to);
        while (fields.next()) {
            if (fields.hasOverflowed()) {
                return false;
            }
            Nesting inner = nesting.of(fields.field());
            if (inner != null && fields.isLengthDelimited() && depth < MAX_DEPTH) {
                int end = fields.to();
                if (!isPlain(inner, fields, source, fields.from(), end, depth + 1)) {
                    return false;
                }
                fields.reset(source, end, to);
            }
        }
        return true;
    }

    private static WireBuffer copy(Nesting nesting, CodedInputStream in, int depth) throws IOException {
        WireBuffer out = new WireBuffer(0);
        while (!in.isAtEnd()) {
            long tag = varint(in);
            int wireType = (int) tag & 7;
            if (tag >>> 3 == 0) {
                throw new WireException("invalid tag");
            } else if (tag >>> 32 != 0 || wireType != Wire.VARINT && wireType != Wire.LENGTH) {
                // No request has a fixed-width field either.
                skip(in, wireType);
            } else if (wireType == Wire.VARINT) {
                out.raw(tag);
                out.raw(varint(in));
            } else {
                copyContent(nesting, (int) (tag >>> 3), in, out, depth);
            }
        }
        return out;
    }

    private static void copyContent(Nesting nesting, int field, CodedInputStream in, WireBuffer out, int depth)
            throws IOException {
        Nesting inner = nesting.of(field);
        int length = length(in);
        if (inner == null || depth == MAX_DEPTH) {
            out.message(field, in.readRawBytes(length));
            return;
        }
        int outer = in.pushLimit(length);
        WireBuffer content = copy(inner, in, depth + 1);
        if (in.getBytesUntilLimit() > 0) {
            throw new WireException("truncated message");
        }
        in.popLimit(outer);
        out.message(field, content);
    }

    /** Skips a field's payload. Like etcd 3.5, ignores the field numbers within a group. */
    private static void skip(CodedInputStream in, int firstType) throws IOException {
        int openGroups = 0;
        for (int wireType = firstType; ; wireType = (int) varint(in) & 7) {
            switch (wireType) {
                case Wire.VARINT -> varint(in);
                case Wire.FIXED64 -> in.skipRawBytes(Long.BYTES);
                case Wire.FIXED32 -> in.skipRawBytes(Integer.BYTES);
                case Wire.LENGTH -> in.skipRawBytes(length(in));
                case WireFormat.WIRETYPE_START_GROUP -> openGroups++;
                case WireFormat.WIRETYPE_END_GROUP -> openGroups--;
                default -> throw new WireException("invalid wire type " + wireType);
            }
            if (openGroups < 0) {
                throw new WireException("unexpected end of a group");
            } else if (openGroups == 0) {
                return;
            }
        }
    }

    private static int length(CodedInputStream in) throws IOException {
        long length = varint(in);
        if (length < 0 || length > Integer.MAX_VALUE) {
            throw new WireException("truncated message");
        }
        return (int) length;
    }

    /** Reads a varint. Like etcd, and unlike {@code readRawVarint64}, requires it to end within 10 bytes. */
    private static long varint(CodedInputStream in) throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = in.readRawByte();
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new WireException("varint too long");
    }
}
