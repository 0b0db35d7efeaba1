package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.sharedlog.place.Claim;
import dev.quoin.consensus.sharedlog.place.Numbering;
import dev.quoin.consensus.sharedlog.record.ChangeBody;
import dev.quoin.consensus.sharedlog.record.Founding;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.RecordKind;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** Applies the shared log's records in order. Runs on the apply thread. */
public final class LogApplier {
    private static final byte[] NO_COMMAND = {};

    private final long cluster;
    private final long restoreId;
    private final Writer self;
    private final Application application;
    private final CheckpointStore checkpoint;
    private final OrderListener listener;
    private final History history;
    private final Set<Long> writers = new HashSet<>();
    private long lastWriter;
    private Claim claim;
    private long position;
    private long heartbeats;
    private boolean removed;

    /**
     * Resumes from the state machine's applied index.
     *
     * @param cluster the ID of the cluster that the log must belong to
     * @param self this process
     * @param history the checksums of the records that were read
     */
    public LogApplier(
            long cluster,
            Writer self,
            StateMachine machine,
            CheckpointStore checkpoint,
            History history,
            OrderListener listener) {
        this.cluster = cluster;
        this.restoreId = machine.restoreId();
        this.self = self;
        this.application = new Application(machine);
        this.checkpoint = checkpoint;
        this.listener = listener;
        this.history = history;
        this.position = checkpoint.now().resume(application.applied());
        if (position > 0 && position == checkpoint.now().position()) {
            history.resume(position, checkpoint.now().sum());
        }
        this.claim = checkpoint.now().claim();
    }

    /** Returns the current progress. */
    public Progress progress() {
        Numbering numbering = checkpoint.now().numbering();
        return new Progress(
                position,
                application.applied(),
                numbering,
                application.membership(),
                claim,
                heartbeats,
                history.at(position));
    }

    /**
     * Returns true once this member has applied its own removal. It applies no later record, because a member that is
     * now alone reads without a barrier, and must not be behind any other member.
     */
    public boolean isRemoved() {
        return removed;
    }

    /** Returns true if this process has read a record of a member, which shows that the member has started. */
    public boolean hasWritten(long member) {
        return writers.contains(member);
    }

    /**
     * Applies a batch, skipping records that are already applied.
     *
     * @return false if this method stopped early. It stops after it writes the checkpoint, because the remaining
     *     records depend on that write. The caller must then call this method again in a new task. It also stops if the
     *     state is behind the index of the founding record
     * @throws ClusterException {@code CORRUPT} if a record cannot be applied; all earlier records have been applied
     * @throws IOException if the disk write fails
     */
    public boolean take(LogBatch batch) throws IOException {
        long at = batch.first();
        try {
            for (byte[] bytes : batch.records()) {
                if (at > position && !removed) {
                    if (!take(at, LogRecord.decode(bytes, at))) {
                        return false;
                    }
                    position = at;
                }
                at++;
            }
            return true;
        } finally {
            application.flush();
        }
    }

    /** Returns false if the checkpoint was written and the record must be processed again. */
    private boolean take(long at, LogRecord record) throws IOException {
        if (record.writer().member() != lastWriter) {
            lastWriter = record.writer().member();
            writers.add(lastWriter);
        }
        Numbering numbering = checkpoint.now().numbering();
        if (record.kind() == RecordKind.FOUNDING) {
            return found(at, numbering, record);
        }
        if (record.kind() == RecordKind.MARK || record.kind() == RecordKind.KEY) {
            requireOurs(numbering, record.number());
        }
        // Accept an encryption key even before the members are known. The founding record, which lists the members, is
        // encrypted with that key, so the key comes first in the log.
        boolean counts = !numbering.isKnown()
                || Memberships.include(application.membership(), record.writer().member());
        if (record.kind() == RecordKind.KEY && counts && checkpoint.takeKey(record.body())) {
            return false;
        }
        // Nothing prevents a removed member from appending, so its records are ignored here.
        if (!numbering.isKnown() || !counts) {
            return true;
        }
        if (record.kind() == RecordKind.MARK) {
            history.require(record.term(), record.sum());
        }
        heartbeats += record.writer().equals(claim.leader()) ? 1 : 0;
        long index = numbering.indexOf(at);
        if (record.kind() == RecordKind.CLAIM) {
            return claim(index, record);
        }
        applyRecord(at, index, record);
        return true;
    }

    /**
     * Checks that a record has this cluster's ID. The check applies only until the founding record has been processed.
     * After that, records from another cluster are ignored anyway, because their writers are not members.
     */
    private void requireOurs(Numbering numbering, long found) {
        if (!numbering.isKnown() && found != cluster) {
            throw new ClusterException(
                    Reason.CORRUPT,
                    "the shared log belongs to cluster " + Long.toHexString(found) + ", not to "
                            + Long.toHexString(cluster) + ": each cluster needs a log of its own");
        }
    }

    private boolean found(long at, Numbering numbering, LogRecord record) throws IOException {
        if (numbering.isKnown() && numbering.founded() != at) {
            return true;
        }
        Founding founding = Founding.decode(checkpoint.key().decrypt(at, record));
        requireOurs(numbering, founding.cluster());
        if (founding.index() > application.applied()) {
            listener.behind();
            return false;
        }
        if (!numbering.isKnown()) {
            requireSameRestore(founding);
            checkpoint.found(at, founding, application.applied());
            claim = checkpoint.now().claim();
            return false;
        }
        long index = founding.index();
        for (MemberChange member : founding.members()) {
            if (++index > application.applied()) {
                application.change(index, claim.term(), member);
            }
        }
        return true;
    }

    /** All restores with the same flags have the same cluster ID and index, whichever snapshot they read. */
    private void requireSameRestore(Founding founding) {
        if (founding.restoreId() != 0 && restoreId != 0 && founding.restoreId() != restoreId) {
            throw new ClusterException(
                    Reason.CORRUPT,
                    "the shared log was started by a member that has another history: restore this member from the"
                            + " same snapshot with the same flags, or use a new log and start this member first");
        }
    }

    /**
     * Processes a leadership claim. A valid claim is saved in the checkpoint before its entry is applied, because a
     * restarted member must know the term of its state. Returns false if the claim was just saved and the record must
     * be processed again.
     */
    private boolean claim(long index, LogRecord record) throws IOException {
        Claim next = new Claim(record.term(), record.writer());
        if (next.term() == claim.term() + 1
                && application.membership().voters().contains(next.leader().member())) {
            if (!next.equals(checkpoint.now().claims().get(index))) {
                checkpoint.claimed(index, next);
                return false;
            }
            claim = next;
            application.add(index, next.term(), NO_COMMAND);
        }
        return true;
    }

    private void applyRecord(long at, long index, LogRecord record) {
        switch (record.kind()) {
            case COMMAND -> {
                if (record.term() == 0 || record.term() == claim.term()) {
                    application.add(index, claim.term(), checkpoint.key().decrypt(at, record));
                } else if (record.writer().equals(self)) {
                    listener.outdated(record.number());
                }
            }
            case CHANGE -> {
                MemberChange change = ChangeBody.decode(checkpoint.key().decrypt(at, record));
                String refusal = application.change(index, claim.term(), change);
                removed = change.kind() == MemberChange.Kind.REMOVE
                        && change.memberId() == self.member()
                        && refusal.isEmpty();
                // A removal may name another member as its writer, so only the incarnation identifies the process.
                if (record.writer().incarnation() == self.incarnation()) {
                    listener.changed(record.number(), application.membership(), refusal);
                }
            }
            case DURABLE -> listener.durable(record.writer().member(), record.number());
            case WANTED -> {
                application.flush();
                listener.wanted(record.writer().member(), at, record.term(), record.number());
            }
            case FOUNDING, CLAIM, MARK, KEY -> {
                // Handled by the caller.
            }
        }
    }

    /** Resumes after the installation of a snapshot that covers the log up to the given position. */
    public void replaced(long readUpTo) {
        application.replaced();
        claim = checkpoint.now().claim();
        position = readUpTo;
    }
}
