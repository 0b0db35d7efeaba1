package dev.quoin.core.cluster;

import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmRequest.AlarmAction;
import dev.quoin.protocol.rpc.AlarmType;
import java.util.List;

/** Raises and clears alarms through the log. Thread-safe. */
public final class AlarmRaiser {
    private final Store store;
    private final Proposer proposer;

    public AlarmRaiser(Store store, Proposer proposer) {
        this.store = store;
        this.proposer = proposer;
    }

    /** Returns true if a member has an active alarm of this type. */
    public boolean isRaised(AlarmType type, long memberId) {
        try (StoreView view = store.openView()) {
            return Alarms.list(view.backend(), type).stream().anyMatch(alarm -> alarm.getMemberID() == memberId);
        }
    }

    /** Returns true if the alarm is active and was raised automatically, not by an operator. */
    public boolean isOwn(AlarmType type, long memberId) {
        try (StoreView view = store.openView()) {
            return Alarms.isOwn(view.backend(), type, memberId);
        }
    }

    /** Returns the IDs of the members that have an automatic alarm of this type. */
    public List<Long> owners(AlarmType type) {
        try (StoreView view = store.openView()) {
            return Alarms.list(view.backend(), type).stream()
                    .map(AlarmMember::getMemberID)
                    .filter(id -> Alarms.isOwn(view.backend(), type, id))
                    .toList();
        }
    }

    /** Returns the ID of a former member that has left an automatic alarm of this type, or 0 if there is none. */
    public long formerOwner(AlarmType type) {
        try (StoreView view = store.openView()) {
            for (AlarmMember alarm : Alarms.list(view.backend(), type)) {
                long id = alarm.getMemberID();
                if (Alarms.isOwn(view.backend(), type, id) && ClusterTable.member(view.backend(), id) == null) {
                    return id;
                }
            }
            return 0;
        }
    }

    /**
     * Proposes to raise an alarm.
     *
     * @param done runs on any thread after success or failure; must not block
     */
    public void raise(AlarmType type, long memberId, Runnable done) {
        propose(AlarmAction.ACTIVATE, type, memberId, done);
    }

    /** Proposes to clear an alarm. The parameters are the same as for {@link #raise}. */
    public void clear(AlarmType type, long memberId, Runnable done) {
        propose(AlarmAction.DEACTIVATE, type, memberId, done);
    }

    private void propose(AlarmAction action, AlarmType type, long memberId, Runnable done) {
        AlarmRequest request = AlarmOrigin.own(AlarmRequest.newBuilder()
                .setAction(action)
                .setAlarm(type)
                .setMemberID(memberId)
                .build());
        Proposal proposal = Proposal.own(InternalRaftRequest.ALARM_FIELD_NUMBER, request.toByteArray());
        proposer.propose(proposal, outcome -> done.run());
    }
}
