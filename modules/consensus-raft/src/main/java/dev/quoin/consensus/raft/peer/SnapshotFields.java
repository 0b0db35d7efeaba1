package dev.quoin.consensus.raft.peer;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import java.util.Arrays;

/** Encodes and decodes snapshot metadata in etcd's format ({@code raftpb.Snapshot}). */
final class SnapshotFields {
    private static final int DATA = 1;
    private static final int METADATA = 2;
    private static final int CONFIGURATION = 1;
    private static final int INDEX = 2;
    private static final int TERM = 3;
    private static final int VOTERS = 1;
    private static final int LEARNERS = 2;
    private static final int OUTGOING_VOTERS = 3;
    private static final int NEXT_LEARNERS = 4;
    private static final int AUTO_LEAVE = 5;

    private SnapshotFields() {}

    /**
     * Encodes a snapshot's metadata.
     *
     * @param announcement the snapshot's data field, which etcd expects before the file
     */
    static byte[] encode(Snapshot snapshot, byte[] announcement) {
        FieldWriter metadata = new FieldWriter();
        metadata.data(CONFIGURATION, encode(snapshot.confState()));
        metadata.number(INDEX, snapshot.index());
        metadata.number(TERM, snapshot.term());
        FieldWriter out = new FieldWriter();
        out.data(DATA, announcement);
        out.data(METADATA, metadata.whole());
        return out.whole();
    }

    private static byte[] encode(ConfState state) {
        FieldWriter out = new FieldWriter();
        ids(out, VOTERS, state.voters());
        ids(out, LEARNERS, state.learners());
        ids(out, OUTGOING_VOTERS, state.votersOutgoing());
        ids(out, NEXT_LEARNERS, state.learnersNext());
        out.always(AUTO_LEAVE, state.autoLeave() ? 1 : 0);
        return out.whole();
    }

    private static void ids(FieldWriter out, int field, IdSet ids) {
        for (int i = 0; i < ids.size(); i++) {
            out.always(field, ids.get(i));
        }
    }

    /** Decodes the metadata. Skips the data field, because the snapshot file contains the same information. */
    static Snapshot decode(FieldReader in) {
        Snapshot snapshot = Snapshot.EMPTY;
        while (in.next()) {
            if (in.field() == METADATA) {
                snapshot = metadata(in.message());
            }
        }
        return snapshot;
    }

    private static Snapshot metadata(FieldReader in) {
        ConfState state = ConfState.EMPTY;
        long index = 0;
        long term = 0;
        while (in.next()) {
            switch (in.field()) {
                case CONFIGURATION -> state = configuration(in.message());
                case INDEX -> index = in.number();
                case TERM -> term = in.number();
                default -> {}
            }
        }
        return new Snapshot(index, term, state, Entry.NO_DATA);
    }

    private static ConfState configuration(FieldReader in) {
        long[][] ids = new long[NEXT_LEARNERS + 1][0];
        boolean autoLeave = false;
        while (in.next()) {
            int field = in.field();
            if (field >= VOTERS && field <= NEXT_LEARNERS) {
                long[] more = Arrays.copyOf(ids[field], ids[field].length + 1);
                more[more.length - 1] = in.number();
                ids[field] = more;
            } else if (field == AUTO_LEAVE) {
                autoLeave = in.flag();
            }
        }
        return new ConfState(
                IdSet.of(ids[VOTERS]),
                IdSet.of(ids[OUTGOING_VOTERS]),
                IdSet.of(ids[LEARNERS]),
                IdSet.of(ids[NEXT_LEARNERS]),
                autoLeave);
    }
}
