package dev.quoin.benchmarks.load;

import io.netty.buffer.ByteBuf;

/**
 * Parses only the needed fields of a watch response. With generated protobuf classes, the load generator would spend
 * more CPU time on each event than the server does.
 */
final class WatchResponseParser {
    private static final int CREATED = 3;
    private static final int CANCELED = 4;
    private static final int EVENTS = 11;
    private static final int EVENT_KV = 2;
    private static final int KV_VALUE = 5;

    private static final int TYPE_BITS = 3;
    private static final int VARINT = 0;
    private static final int LENGTH_DELIMITED = 2;

    private WatchResponseParser() {}

    /** Receives the contents of a watch response. */
    interface Listener {
        void created();

        void canceled();

        /** Called for an event whose value starts at {@code valueAt}. Not called for deletions. */
        void event(ByteBuf in, int valueAt, int length);
    }

    static void read(ByteBuf in, int end, Listener listener) {
        while (in.readerIndex() < end) {
            long tag = varint(in);
            int field = (int) (tag >>> TYPE_BITS);
            if (field == EVENTS) {
                int length = (int) varint(in);
                int next = in.readerIndex() + length;
                readEvent(in, next, listener);
                in.readerIndex(next);
            } else if (field == CREATED && varint(in) != 0) {
                listener.created();
            } else if (field == CANCELED && varint(in) != 0) {
                listener.canceled();
            } else if (field != CREATED && field != CANCELED) {
                skip(in, tag);
            }
        }
    }

    private static void readEvent(ByteBuf in, int end, Listener listener) {
        if (find(in, end, EVENT_KV)) {
            int kvEnd = (int) varint(in) + in.readerIndex();
            if (find(in, kvEnd, KV_VALUE)) {
                int length = (int) varint(in);
                listener.event(in, in.readerIndex(), length);
            }
        }
    }

    /** Advances past the tag of the given field. Returns false if the field is absent. */
    private static boolean find(ByteBuf in, int end, int field) {
        while (in.readerIndex() < end) {
            long tag = varint(in);
            if (tag >>> TYPE_BITS == field) {
                return true;
            }
            skip(in, tag);
        }
        return false;
    }

    private static void skip(ByteBuf in, long tag) {
        int type = (int) tag & ((1 << TYPE_BITS) - 1);
        switch (type) {
            case VARINT -> varint(in);
            case LENGTH_DELIMITED -> in.skipBytes((int) varint(in));
            default -> throw new IllegalStateException("a watch response has a field of type " + type);
        }
    }

    private static long varint(ByteBuf in) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.readByte();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
