package dev.quoin.consensus.raft.runtime.member;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tracks the membership changes that this member proposed until they complete. Owned by the raft thread. */
public final class PendingChanges {
    private final Map<Long, Pending> byId = new LinkedHashMap<>();
    private final long limitNanos;
    private long nextId;

    /**
     * A proposed change.
     *
     * @param atLeader whether the change was proposed on the leader. If so, the change fails unless the leader appends
     *     it in the same round
     */
    private record Pending(Completion<Membership> done, long begun, boolean atLeader) {}

    /**
     * Creates the tracker.
     *
     * @param firstId the first proposal ID; random, so that the IDs do not collide with those of other members
     */
    public PendingChanges(long firstId, long limitNanos) {
        this.nextId = firstId;
        this.limitNanos = limitNanos;
    }

    public long nextId() {
        // Skip 0, which means that an entry has no ID.
        nextId += nextId == -1 ? 2 : 1;
        return nextId;
    }

    public void add(long id, Completion<Membership> done, long now, boolean atLeader) {
        byId.put(id, new Pending(done, now, atLeader));
    }

    /**
     * Fails every change that was proposed on the leader but is not among the entries appended in this round. The
     * leader has replaced such a change with an empty entry, because another change is pending.
     */
    public void appended(List<Entry> entries) {
        if (byId.isEmpty() || byId.values().stream().noneMatch(Pending::atLeader)) {
            return;
        }
        List<Long> found = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.type() == EntryType.CONF_CHANGE) {
                found.add(ConfChangeCodec.proposalId(entry));
            }
        }
        for (Map.Entry<Long, Pending> change : List.copyOf(byId.entrySet())) {
            Pending pending = change.getValue();
            if (pending.atLeader && found.contains(change.getKey())) {
                byId.put(change.getKey(), new Pending(pending.done, pending.begun, false));
            } else if (pending.atLeader) {
                fail(change.getKey(), Reason.CHANGE_PENDING, "another membership change is still pending");
            }
        }
    }

    /** Completes a change that was applied or vetoed. */
    public void decided(ChangeDecision decision, Membership now) {
        Pending pending = byId.remove(decision.proposalId());
        if (pending == null) {
            return;
        }
        if (decision.accepted()) {
            pending.done.done(now);
        } else {
            pending.done.failed(new ClusterException(Reason.REJECTED, decision.refusal()));
        }
    }

    public void tick(long now) {
        for (Map.Entry<Long, Pending> change : List.copyOf(byId.entrySet())) {
            if (now - change.getValue().begun >= limitNanos) {
                fail(change.getKey(), Reason.TIMEOUT, "the membership change was not applied in time");
            }
        }
    }

    public void stop() {
        List.copyOf(byId.keySet()).forEach(id -> fail(id, Reason.STOPPED, "the member is stopping"));
    }

    private void fail(long id, Reason reason, String why) {
        Pending pending = byId.remove(id);
        if (pending != null) {
            pending.done.failed(new ClusterException(reason, why));
        }
    }
}
