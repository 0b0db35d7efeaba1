package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.place.LogKey;
import dev.quoin.consensus.sharedlog.record.Founding;
import java.util.List;

/**
 * Appends the records that initialize a log. All founding members offer the same founding record, and the first one
 * wins. Runs on the engine thread.
 */
final class LogInitializer {
    /** As in etcd, whose first leader is elected in term 2. */
    private static final long FIRST_TERM = 1;

    private final ConsensusContext context;
    private final OwnRecords records;
    private final Appends appends;
    private final LogKey key;
    private boolean keyOffered;
    private boolean foundingOffered;

    LogInitializer(ConsensusContext context, OwnRecords records, Appends appends, LogKey key) {
        this.context = context;
        this.records = records;
        this.appends = appends;
        this.key = key;
    }

    /**
     * Offers any record that must precede commands: a key if this member encrypts, then the founding record.
     *
     * @return true if the log has all required records
     */
    boolean ensureInitialized() {
        boolean founded = records.progress().get().numbering().isKnown();
        if (key.isMissing()) {
            offerKey();
        } else if (!founded) {
            found();
        }
        return founded && !key.isMissing();
    }

    private void offerKey() {
        if (!keyOffered) {
            keyOffered = true;
            appends.add(new Control(records.key(key.create()), reason -> keyOffered = false));
        }
    }

    /** Offers the founding record, if this member has the initial members or a seeded state. */
    private void found() {
        Progress progress = records.progress().get();
        List<MemberChange> members = context.bootstrap().initialMembers();
        boolean seeded = progress.applied() > 0;
        if (!foundingOffered && (seeded || !members.isEmpty())) {
            foundingOffered = true;
            Founding founding = new Founding(
                    context.identity().clusterId(),
                    progress.applied(),
                    Math.max(FIRST_TERM, progress.claim().term()),
                    seeded ? List.of() : members);
            appends.add(new Control(records.founding(founding), reason -> foundingOffered = false));
        }
    }
}
