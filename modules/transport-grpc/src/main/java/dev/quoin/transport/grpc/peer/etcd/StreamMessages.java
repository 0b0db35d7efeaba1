package dev.quoin.transport.grpc.peer.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.List;

/**
 * Decodes one of the two streams from an etcd member into serialized messages, and drops link heartbeats. The append
 * stream has a short form: if an append message continues the previous one in the same term, etcd sends only its
 * entries. The decoder rebuilds the complete message from those entries. Each length field is 8 bytes, big-endian.
 */
final class StreamMessages extends ByteToMessageDecoder {
    private static final int ALIVE = 0;
    private static final int ENTRIES = 1;
    private static final int WHOLE = 2;

    private static final int TYPE = 1;
    private static final int TO = 2;
    private static final int FROM = 3;
    private static final int TERM = 4;
    private static final int LOG_TERM = 5;
    private static final int INDEX = 6;
    private static final int ENTRY = 7;
    private static final int COMMIT = 8;
    private static final int APPEND = 3;

    /** The allowance in bytes for the fields of a message other than its entries. */
    private static final int AROUND = 4096;

    private final boolean appends;
    private final long from;
    private final long to;
    private final long max;
    private long term;
    private long index;

    /**
     * Creates the decoder for one stream.
     *
     * @param maxMessageBytes the maximum message size
     */
    StreamMessages(boolean appends, long from, long to, int maxMessageBytes) {
        this.appends = appends;
        this.from = from;
        this.to = to;
        this.max = (long) maxMessageBytes + AROUND;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (!appends) {
            whole(in, in.readerIndex(), out);
            return;
        }
        int start = in.readerIndex();
        int form = in.getUnsignedByte(start);
        switch (form) {
            case ALIVE -> in.skipBytes(1);
            case ENTRIES -> entries(in, start + 1, out);
            case WHOLE -> whole(in, start + 1, out);
            default -> throw new CorruptedFrameException("unknown message type " + form + " on the append stream");
        }
    }

    private long length(ByteBuf in, int at) {
        long length = in.getLong(at);
        if (length < 0 || length > max) {
            throw new CorruptedFrameException("invalid message size of " + Long.toUnsignedString(length) + " bytes");
        }
        return length;
    }

    private void whole(ByteBuf in, int at, List<Object> out) {
        if (in.writerIndex() - at < Long.BYTES) {
            return;
        }
        int length = (int) length(in, at);
        if (in.writerIndex() - at - Long.BYTES < length) {
            return;
        }
        byte[] message = new byte[length];
        in.readerIndex(at + Long.BYTES).readBytes(message);
        if (appends) {
            follow(Unpooled.wrappedBuffer(message));
        }
        if (!isLinkHeartbeat(message)) {
            out.add(message);
        }
    }

    /** Returns true for a link heartbeat, which has no sender or recipient. */
    private static boolean isLinkHeartbeat(byte[] message) {
        ByteBuf in = Unpooled.wrappedBuffer(message);
        while (in.isReadable()) {
            long tag = Fields.varint(in);
            long value = Fields.value(in, (int) (tag & 7));
            int field = (int) (tag >>> 3);
            if ((field == TO || field == FROM) && value != 0) {
                return false;
            }
        }
        return true;
    }

    /** Records the term and last index of a message, as the sender's encoder does. */
    private void follow(ByteBuf message) {
        index = 0;
        term = 0;
        long entries = 0;
        while (message.isReadable()) {
            long tag = Fields.varint(message);
            long value = Fields.value(message, (int) (tag & 7));
            switch ((int) (tag >>> 3)) {
                case TERM -> term = value;
                case INDEX -> index = value;
                case ENTRY -> entries++;
                default -> {}
            }
        }
        index += entries;
    }

    private void entries(ByteBuf in, int first, List<Object> out) {
        if (in.writerIndex() - first < Long.BYTES) {
            return;
        }
        long count = length(in, first);
        int at = first + Long.BYTES;
        long size = 0;
        for (long i = 0; i < count; i++) {
            if (in.writerIndex() - at < Long.BYTES) {
                return;
            }
            size += length(in, at);
            if (size > max) {
                throw new CorruptedFrameException("append message is larger than " + max + " bytes");
            }
            at += Long.BYTES + (int) in.getLong(at);
        }
        if (in.writerIndex() - at < Long.BYTES) {
            return;
        }
        out.add(append(in, first + Long.BYTES, count, in.getLong(at), (int) size));
        index += count;
        in.readerIndex(at + Long.BYTES);
    }

    private byte[] append(ByteBuf in, int first, long count, long commit, int size) {
        ByteBuf message = Unpooled.buffer(size + 64);
        Fields.number(message, TYPE, APPEND);
        Fields.number(message, TO, to);
        Fields.number(message, FROM, from);
        Fields.number(message, TERM, term);
        Fields.number(message, LOG_TERM, term);
        Fields.number(message, INDEX, index);
        int at = first;
        for (long i = 0; i < count; i++) {
            int length = (int) in.getLong(at);
            Fields.varint(message, ENTRY << 3 | Fields.LENGTH);
            Fields.varint(message, length);
            message.writeBytes(in, at + Long.BYTES, length);
            at += Long.BYTES + length;
        }
        Fields.number(message, COMMIT, commit);
        byte[] whole = new byte[message.readableBytes()];
        message.readBytes(whole);
        return whole;
    }
}
