package dev.quoin.consensus.raft.wal;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * The start of the log. The state machine holds the effects of all entries up to {@code index}.
 *
 * @param index the index before the first entry; 0 for none
 * @param term the term of the entry at that index
 * @param confState the configuration as of that entry
 * @param replaces whether the state came from another member's snapshot. Such a snapshot invalidates all previously
 *     written entries, even those with higher indexes.
 */
record StartMark(long index, long term, ConfState confState, boolean replaces) {
    static final StartMark BEGINNING = new StartMark(0, 0, ConfState.EMPTY, false);

    private static final int FLAG_REPLACES = 1;
    private static final int FLAG_AUTO_LEAVE = 2;

    int encodedBytes() {
        int ids = confState.voters().size()
                + confState.votersOutgoing().size()
                + confState.learners().size()
                + confState.learnersNext().size();
        return 2 * Long.BYTES + 1 + 4 * Integer.BYTES + ids * Long.BYTES;
    }

    void encode(ByteBuffer target) {
        target.putLong(index).putLong(term);
        target.put((byte) ((replaces ? FLAG_REPLACES : 0) | (confState.autoLeave() ? FLAG_AUTO_LEAVE : 0)));
        put(confState.voters(), target);
        put(confState.votersOutgoing(), target);
        put(confState.learners(), target);
        put(confState.learnersNext(), target);
    }

    /**
     * Decodes the output of {@link #encode}.
     *
     * @throws BufferUnderflowException if the bytes end within the mark
     */
    static StartMark decode(ByteBuffer source) {
        long index = source.getLong();
        long term = source.getLong();
        byte flags = source.get();
        ConfState confState =
                new ConfState(ids(source), ids(source), ids(source), ids(source), (flags & FLAG_AUTO_LEAVE) != 0);
        return new StartMark(index, term, confState, (flags & FLAG_REPLACES) != 0);
    }

    private static void put(IdSet ids, ByteBuffer target) {
        target.putInt(ids.size());
        for (int i = 0; i < ids.size(); i++) {
            target.putLong(ids.get(i));
        }
    }

    private static IdSet ids(ByteBuffer source) {
        int count = source.getInt();
        if (count < 0 || count > source.remaining() / Long.BYTES) {
            throw new BufferUnderflowException();
        }
        long[] ids = new long[count];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = source.getLong();
        }
        return IdSet.of(ids);
    }
}
