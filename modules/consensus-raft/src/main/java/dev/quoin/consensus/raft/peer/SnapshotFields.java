package dev.quoin.consensus.raft.peer;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import dev.quoin.consensus.raft.algorithm.wire.WireReader;
import dev.quoin.consensus.raft.algorithm.wire.WireWriter;
import java.util.Arrays;
import java.util.stream.LongStream;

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
     * @param announcement the contents of the snapshot's data field, which etcd expects to receive before the snapshot
     *     file
     */
    static byte[] encode(Snapshot snapshot, byte[] announcement) {
        WireWriter metadata = new WireWriter();
        metadata.optionalBytesField(CONFIGURATION, encode(snapshot.confState()));
        metadata.optionalVarintField(INDEX, snapshot.index());
        metadata.optionalVarintField(TERM, snapshot.term());
        WireWriter out = new WireWriter();
        out.optionalBytesField(DATA, announcement);
        out.optionalBytesField(METADATA, metadata.toByteArray());
        return out.toByteArray();
    }

    private static byte[] encode(ConfState state) {
        WireWriter out = new WireWriter();
        ids(out, VOTERS, state.voters());
        ids(out, LEARNERS, state.learners());
        ids(out, OUTGOING_VOTERS, state.votersOutgoing());
        ids(out, NEXT_LEARNERS, state.learnersNext());
        out.varintField(AUTO_LEAVE, state.autoLeave() ? 1 : 0);
        return out.toByteArray();
    }

    private static void ids(WireWriter out, int field, IdSet ids) {
        for (int i = 0; i < ids.size(); i++) {
            out.varintField(field, ids.get(i));
        }
    }

    /** Decodes the metadata. Skips the data field, because the snapshot file contains the same information. */
    static Snapshot decode(WireReader in) {
        Snapshot snapshot = Snapshot.EMPTY;
        while (in.nextField()) {
            if (in.field() == METADATA) {
                snapshot = metadata(in.fieldMessage());
            }
        }
        return snapshot;
    }

    private static Snapshot metadata(WireReader in) {
        ConfState state = ConfState.EMPTY;
        long index = 0;
        long term = 0;
        while (in.nextField()) {
            switch (in.field()) {
                case CONFIGURATION -> state = configuration(in.fieldMessage());
                case INDEX -> index = in.fieldValue();
                case TERM -> term = in.fieldValue();
                default -> {}
            }
        }
        return new Snapshot(index, term, state, Entry.NO_DATA);
    }

    private static ConfState configuration(WireReader in) {
        LongStream.Builder[] ids = new LongStream.Builder[NEXT_LEARNERS + 1];
        Arrays.setAll(ids, field -> LongStream.builder());
        boolean autoLeave = false;
        while (in.nextField()) {
            int field = in.field();
            if (field >= VOTERS && field <= NEXT_LEARNERS) {
                ids[field].add(in.fieldValue());
            } else if (field == AUTO_LEAVE) {
                autoLeave = in.fieldValue() != 0;
            }
        }
        return new ConfState(
                IdSet.of(ids[VOTERS].build().toArray()),
                IdSet.of(ids[OUTGOING_VOTERS].build().toArray()),
                IdSet.of(ids[LEARNERS].build().toArray()),
                IdSet.of(ids[NEXT_LEARNERS].build().toArray()),
                autoLeave);
    }
}
