package dev.quoin.consensus.raft.peer;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.message.MessageType;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.wire.WireReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The fields of an etcd {@code raftpb.Message}. The message type determines which are meaningful. */
final class EtcdFields {
    static final int TYPE = 1;
    static final int TO = 2;
    static final int FROM = 3;
    static final int TERM = 4;
    static final int LOG_TERM = 5;
    static final int INDEX = 6;
    static final int ENTRIES = 7;
    static final int COMMIT = 8;
    static final int SNAPSHOT = 9;
    static final int REJECT = 10;
    static final int REJECT_HINT = 11;
    static final int CONTEXT = 12;

    static final int ENTRY_TYPE = 1;
    static final int ENTRY_TERM = 2;
    static final int ENTRY_INDEX = 3;
    static final int ENTRY_DATA = 4;

    final MessageType type;
    final long to;
    final long from;
    final long term;
    final long logTerm;
    final long index;
    final long commit;
    final long rejectHint;
    final boolean reject;
    final byte[] context;
    final Snapshot snapshot;
    final List<Entry> entries = new ArrayList<>();

    EtcdFields(byte[] message) {
        long[] numbers = new long[CONTEXT + 1];
        byte[] contextBytes = Entry.NO_DATA;
        Snapshot found = Snapshot.EMPTY;
        WireReader in = new WireReader(
                message,
                0,
                message.length,
                problem -> new IllegalArgumentException("damaged etcd message: " + problem));
        while (in.nextField()) {
            switch (in.field()) {
                case ENTRIES -> entries.add(entry(in.fieldMessage()));
                case SNAPSHOT -> found = SnapshotFields.decode(in.fieldMessage());
                case CONTEXT -> contextBytes = in.fieldBytes();
                default -> {
                    if (in.field() < numbers.length) {
                        numbers[in.field()] = in.fieldValue();
                    }
                }
            }
        }
        type = typeOf(numbers[TYPE]);
        to = numbers[TO];
        from = numbers[FROM];
        term = numbers[TERM];
        logTerm = numbers[LOG_TERM];
        index = numbers[INDEX];
        commit = numbers[COMMIT];
        reject = numbers[REJECT] != 0;
        rejectHint = numbers[REJECT_HINT];
        context = contextBytes;
        snapshot = found;
    }

    private static MessageType typeOf(long code) {
        for (MessageType type : MessageType.values()) {
            if (type.code() == code) {
                return type;
            }
        }
        throw new IllegalArgumentException("etcd message of unknown type " + code);
    }

    private static Entry entry(WireReader in) {
        int type = 0;
        long term = 0;
        long index = 0;
        byte[] data = Entry.NO_DATA;
        while (in.nextField()) {
            switch (in.field()) {
                case ENTRY_TYPE -> type = (int) in.fieldValue();
                case ENTRY_TERM -> term = in.fieldValue();
                case ENTRY_INDEX -> index = in.fieldValue();
                case ENTRY_DATA -> data = in.fieldBytes();
                default -> {}
            }
        }
        return new Entry(term, index, EntryType.ofCode(type), data);
    }

    /** Encodes a number as 8 bytes. */
    static byte[] toEightBytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    static byte[] toEightBytesOrEmpty(long number) {
        return number == 0 ? Entry.NO_DATA : toEightBytes(number);
    }

    /**
     * Returns the read sequence number from the context field, or 0 if there is none. A follower only echoes this
     * number back to the leader.
     */
    long contextNumber() {
        return context.length == Long.BYTES ? ByteBuffer.wrap(context).getLong() : 0;
    }

    /** Returns the ID that matches a read response to its request. */
    long readId() {
        if (entries.size() != 1 || entries.getFirst().data().length != Long.BYTES) {
            throw new IllegalArgumentException("etcd read index message has no request ID");
        }
        return ByteBuffer.wrap(entries.getFirst().data()).getLong();
    }
}
