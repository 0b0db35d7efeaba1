package dev.quoin.consensus.raft.runtime.member;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.coverage.RaftBranch;
import dev.quoin.consensus.raft.wal.LogStore;
import java.util.ArrayList;
import java.util.List;

/** Reads the membership changes at the end of the log. Runs before any thread starts. */
public final class LoggedChanges {
    private static final long READ_BYTES = 1 << 20;

    /** The term of the entries that add the founders. They are written at once, and not by a leader. */
    private static final long FOUNDING_TERM = 1;

    private LoggedChanges() {}

    /**
     * Raises the stored commit index to the second-last membership change. A leader appends a change only after the
     * previous one is committed, but a torn write can keep the entries and lose the commit index that came with them.
     * The member would then campaign with a configuration that is two changes old, whose majority need not overlap with
     * the current one (Raft thesis, section 4.1).
     */
    public static void inferCommit(LogStore log) {
        HardState state = log.hardState();
        List<Entry> changes = after(log, state.commit());
        if (changes.size() > 1 && changes.getLast().term() > FOUNDING_TERM) {
            RaftBranch.RAFT_COMMIT_INFERRED_AT_START.reached();
            log.append(
                    List.of(),
                    new HardState(
                            state.term(),
                            state.vote(),
                            changes.get(changes.size() - 2).index()));
            log.flush(true);
        }
    }

    /** Returns the entries after an index that change the membership. */
    public static List<Entry> after(LogStore log, long index) {
        List<Entry> changes = new ArrayList<>();
        for (long next = Math.max(index + 1, log.firstIndex()); next <= log.lastIndex(); ) {
            List<Entry> read = log.entries(next, log.lastIndex() + 1, READ_BYTES);
            if (read == null) {
                throw new IllegalStateException("entry " + next + " is not in the log");
            }
            read.stream().filter(entry -> entry.type().changesMembership()).forEach(changes::add);
            next += read.size();
        }
        return changes;
    }
}
