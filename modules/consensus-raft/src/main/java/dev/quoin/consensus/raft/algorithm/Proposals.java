package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.confchange.ConfChange;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeException;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates proposals on the leader and appends them to its log. */
final class Proposals {
    private static final Entry EMPTY = Entry.proposal(Entry.NO_DATA);

    private final RaftState raft;
    private final LeaderLog leaderLog;
    private final Replication replication;

    Proposals(RaftState raft, LeaderLog leaderLog, Replication replication) {
        this.raft = raft;
        this.leaderLog = leaderLog;
        this.replication = replication;
    }

    /** Appends commands proposed on this member, either all or none. */
    StepResult proposeCommands(List<byte[]> commands) {
        if (closed()) {
            return StepResult.PROPOSAL_DROPPED;
        }
        long next = raft.log.lastIndex() + 1;
        Entry[] entries = new Entry[commands.size()];
        for (int i = 0; i < entries.length; i++) {
            entries[i] = new Entry(raft.term, next + i, EntryType.NORMAL, commands.get(i));
        }
        return append(entries);
    }

    /** Appends entries of any type proposed on any member, either all or none. */
    StepResult propose(List<Entry> proposed) {
        if (closed()) {
            return StepResult.PROPOSAL_DROPPED;
        }
        long next = raft.log.lastIndex() + 1;
        Entry[] entries = new Entry[proposed.size()];
        for (int i = 0; i < entries.length; i++) {
            Entry admitted = admit(proposed.get(i), next + i);
            if (admitted == null) {
                return StepResult.PROPOSAL_DROPPED;
            }
            entries[i] = admitted.at(raft.term, next + i);
        }
        return append(entries);
    }

    private StepResult append(Entry[] entries) {
        if (entries.length == 0) {
            throw new IllegalArgumentException("a proposal needs at least one entry");
        }
        if (!leaderLog.append(Arrays.asList(entries))) {
            return StepResult.PROPOSAL_DROPPED;
        }
        replication.broadcastAppend();
        return StepResult.OK;
    }

    /**
     * Returns true if proposals must be dropped: the leader was removed, or a leadership transfer needs its target to
     * catch up.
     */
    private boolean closed() {
        if (raft.leadTransferee != RaftState.NONE) {
            raft.trace.debug(
                    "%x dropped a proposal in term %d: it is transferring leadership to %x",
                    raft.id, raft.term, raft.leadTransferee);
            return true;
        }
        return raft.tracker.progress(raft.id) == null;
    }

    /**
     * Returns the entry to append: the given entry, an empty entry in place of a membership change that is not allowed
     * now, or null if the change cannot be decoded.
     */
    private @Nullable Entry admit(Entry entry, long index) {
        if (!entry.type().changesMembership()) {
            return entry;
        }
        ConfChange change;
        try {
            change = ConfChangeCodec.decode(entry);
        } catch (ConfChangeException damaged) {
            raft.trace.warn("%x dropped a membership change that it cannot decode: %s", raft.id, damaged.getMessage());
            return null;
        }
        String refusal = refusal(change);
        if (refusal != null && !raft.config.disableConfChangeValidation()) {
            raft.trace.info(
                    "%x replaced the membership change %s with an empty entry (configuration %s): %s", raft.id, change, raft.tracker.config(), refusal);
            return EMPTY;
        }
        raft.pendingConfIndex = index;
        return entry;
    }

    private @Nullable String refusal(ConfChange change) {
        long applied = raft.log.applying().applied();
        boolean joint = raft.tracker.config().isJoint();
        boolean leaves = change.changes().isEmpty();
        if (raft.pendingConfIndex > applied) {
            return "an earlier change may be pending up to index " + raft.pendingConfIndex + " (applied index " + applied + ")";
        }
        if (joint && !leaves) {
            return "the joint configuration must be left first";
        }
        return !joint && leaves ? "there is no joint configuration to leave" : null;
    }
}
