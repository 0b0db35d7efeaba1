package dev.quoin.transport.grpc.peer.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;

/** Protobuf helpers, limited to what etcd's compact encoding of append messages needs. */
final class Fields {
    static final int VARINT = 0;
    static final int LENGTH = 2;
    private static final int FIXED_LONG = 1;
    private static final int FIXED_INT = 5;

    private Fields() {}

    static void number(ByteBuf out, int field, long value) {
        varint(out, (long) field << 3 | VARINT);
        varint(out, value);
    }

    static void varint(ByteBuf out, long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out.writeByte((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        out.writeByte((int) rest);
    }

    static long varint(ByteBuf in) {
        long value = 0;
        for (int shift = 0; shift < 70 && in.isReadable(); shift += 7) {
            byte next = in.readByte();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new CorruptedFrameException("malformed message from an etcd member");
    }

    /** Consumes a field's value. Returns it if it is a varint, or else 0. */
    static long value(ByteBuf in, int wireType) {
        switch (wireType) {
            case VARINT -> {
                return varint(in);
            }
            case LENGTH -> skip(in, varint(in));
            case FIXED_LONG -> skip(in, Long.BYTES);
            case FIXED_INT -> skip(in, Integer.BYTES);
            default -> throw new CorruptedFrameException("malformed message from an etcd member");
        }
        return 0;
    }

    private static void skip(ByteBuf in, long length) {
        if (length < 0 || length > in.readableBytes()) {
            throw new CorruptedFrameException("malformed message from an etcd member");
        }
        in.skipBytes((int) length);
    }
}
