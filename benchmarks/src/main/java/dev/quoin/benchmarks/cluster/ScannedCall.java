package dev.quoin.benchmarks.cluster;

import dev.quoin.benchmarks.http2.GrpcCall;
import io.netty.buffer.ByteBuf;

/**
 * A call that scans its protobuf responses as they arrive, without buffering them. Values are skipped, so a page of 100
 * MB needs no memory.
 *
 * <p>A path names a field with one hexadecimal digit per nesting level: {@code 0xB23} is field 3 in field 2 in field
 * 11. Fields with a number above 15 are skipped. Confined to the connection's event loop.
 */
abstract class ScannedCall extends GrpcCall {
    /** The path of a whole response. */
    static final int RESPONSE = 0;

    private static final int MAX_DEPTH = 7;
    private static final int NO_PATH = -1;
    private static final int VARINT = 0;
    private static final int LENGTH_DELIMITED = 2;

    private enum State {
        PREFIX,
        TAG,
        NUMBER,
        LENGTH,
        BYTES
    }

    /** The position at which each open message ends. Index 0 is the response. */
    private final int[] ends = new int[MAX_DEPTH];

    private State state = State.PREFIX;
    private int depth;
    private int position;
    private int messagePath;
    private int fieldPath;
    private int bytesEnd;

    /** The incomplete prefix or varint, and the number of its bytes that have arrived. */
    private long partial;

    private int partialBytes;

    /** Called at the start of a length-delimited field. Returns true to scan the field as a message. */
    abstract boolean enter(int path);

    /** Called for a varint field. */
    abstract void number(int path, long value);

    /** Called for each part of a field that was not entered. Must not move the reader index. */
    void bytes(int path, ByteBuf in, int length) {}

    /** Called at the end of an entered field, and of a response. */
    void leave(int path) {}

    @Override
    protected final void read(ByteBuf in) {
        while (in.isReadable()) {
            if (state == State.PREFIX) {
                partial = (partial << 8) | in.readUnsignedByte();
                if (++partialBytes == PREFIX_BYTES) {
                    position = 0;
                    ends[0] = (int) partial;
                    nextField();
                }
            } else if (state == State.BYTES) {
                int length = Math.min(bytesEnd - position, in.readableBytes());
                bytes(fieldPath, in, length);
                in.skipBytes(length);
                position += length;
                if (position == bytesEnd) {
                    nextField();
                }
            } else {
                byte next = in.readByte();
                position++;
                partial |= (next & 0x7FL) << (7 * partialBytes);
                partialBytes++;
                if (next >= 0) {
                    varint(partial);
                }
            }
        }
    }

    private void varint(long value) {
        if (state == State.TAG) {
            int field = (int) (value >>> 3);
            fieldPath = field < 16 ? (messagePath << 4) | field : NO_PATH;
            expect(
                    switch ((int) (value & 7)) {
                        case VARINT -> State.NUMBER;
                        case LENGTH_DELIMITED -> State.LENGTH;
                        default -> throw new IllegalStateException("a response has a field of type " + (value & 7));
                    });
        } else if (state == State.NUMBER) {
            number(fieldPath, value);
            nextField();
        } else if (enter(fieldPath)) {
            depth++;
            ends[depth] = position + (int) value;
            messagePath = fieldPath;
            nextField();
        } else if (value == 0) {
            nextField();
        } else {
            bytesEnd = position + (int) value;
            expect(State.BYTES);
        }
    }

    private void nextField() {
        while (depth > 0 && position == ends[depth]) {
            leave(messagePath);
            depth--;
            messagePath >>= 4;
        }
        if (position == ends[0]) {
            leave(RESPONSE);
        }
        expect(position == ends[0] ? State.PREFIX : State.TAG);
    }

    private void expect(State next) {
        state = next;
        partial = 0;
        partialBytes = 0;
    }
}
