package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.consensus.sharedlog.order.CheckpointStore;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.place.LogKey;
import dev.quoin.consensus.sharedlog.record.Founding;
import java.util.List;

/**
 * Appends the records that initialize a log. Every founding member tries to append the same founding record, and only
 * the first copy in the log takes effect. Runs on the engine thread.
 */
final class LogInitializer {
    /** The founding term. It is 1 so that the first leader is elected in term 2, as in etcd. */
    private static final long FIRST_TERM = 1;

    private final ConsensusContext context;
    private final OwnRecords records;
    private final Appends appends;
    private final LogKey key;
    private final CheckpointStore checkpoint;
    private long offeredGeneration = -1;
    private boolean foundingOffered;

    LogInitializer(ConsensusContext context, OwnRecords records, Appends appends, CheckpointStore checkpoint) {
        this.context = context;
        this.records = records;
        this.appends = appends;
        this.key = checkpoint.key();
        this.checkpoint = checkpoint;
    }

    /**
     * Tries to append any initial records that the log still lacks. The first is the key record, if this member uses
     * encryption. The second is the founding record. Both must precede all commands.
     *
     * @return true if the log has all required records
     */
    boolean ensureInitialized() {
        if (awaitsFounder()) {
            return false;
        }
        if (!key.isOlderThan(offeredGeneration)) {
            offeredGeneration = -1;
        }
        boolean founded = records.progress().numbering().isKnown();
        if (key.isMissing()) {
            offerKey(0);
        } else if (!founded) {
            found();
        }
        return founded && !key.isMissing();
    }

    /** Returns true if another member must found the log. A recovery needs that log to stay empty until then. */
    boolean awaitsFounder() {
        Progress progress = records.progress();
        return !progress.numbering().isKnown()
                && (checkpoint.mayOnlyJoin()
                        || (progress.numbering().index() == 0
                                && context.bootstrap().initialMembers().isEmpty()));
    }

    /** Proposes a new key if the log's is older than a generation. The log must be initialized, and read to its end. */
    void rotateKey(long generation) {
        if (key.isOlderThan(generation)) {
            offerKey(generation);
        }
    }

    /** Allows the records to be offered again, because the log may have lost them. */
    void offerAgain() {
        offeredGeneration = -1;
        foundingOffered = false;
    }

    private void offerKey(long generation) {
        if (offeredGeneration != generation) {
            offeredGeneration = generation;
            appends.add(new Control(records.key(generation, key.create()), reason -> offeredGeneration = -1));
        }
    }

    /** Tries to append the founding record, if this member knows the initial members or has a seeded state. */
    private void found() {
        Progress progress = records.progress();
        List<MemberChange> members = context.bootstrap().initialMembers();
        boolean seeded = progress.numbering().index() > 0;
        if (!foundingOffered && !awaitsFounder()) {
            foundingOffered = true;
            Founding founding = new Founding(
                    context.identity().clusterId(),
                    progress.numbering().index(),
                    Math.max(FIRST_TERM, progress.claim().term()),
                    seeded ? List.of() : members,
                    context.stateMachine().restoreId());
            appends.add(new Control(records.founding(founding), reason -> foundingOffered = false));
        }
    }
}
