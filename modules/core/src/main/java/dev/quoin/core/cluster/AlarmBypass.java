package dev.quoin.core.cluster;

import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.propose.Waiter;
import dev.quoin.core.response.Outcome;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmRequest.AlarmAction;
import dev.quoin.protocol.rpc.AlarmType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Proposes a small write of an operator although the NOSPACE alarm is active.
 *
 * <p>An exception in the state machine would make etcd members and earlier releases diverge. Instead, consecutive
 * entries clear the alarms, write, and raise the alarms again. Other writes rarely come between them, and a member that
 * is over its quota keeps refusing those itself. If the last entries are lost, such a member also raises its alarm
 * again. Thread-safe.
 */
public final class AlarmBypass {
    private final Store store;
    private final Proposer proposer;

    public AlarmBypass(Store store, Proposer proposer) {
        this.store = store;
        this.proposer = proposer;
    }

    /**
     * Proposes a write, and reports its outcome after the alarms are active again.
     *
     * @param write must be urgent, as alarms are, or else they could overtake it
     */
    public void propose(Proposal write, Waiter waiter) {
        List<AlarmRequest> alarms = activations();
        AtomicInteger pending = new AtomicInteger(1 + alarms.size());
        AtomicReference<@Nullable Outcome> result = new AtomicReference<>();
        Runnable finish = () -> {
            Outcome outcome = pending.decrementAndGet() == 0 ? result.get() : null;
            if (outcome != null) {
                waiter.done(outcome);
            }
        };
        for (AlarmRequest alarm : alarms) {
            propose(alarm.toBuilder().setAction(AlarmAction.DEACTIVATE).build(), _ -> {});
        }
        proposer.propose(write, outcome -> {
            result.compareAndSet(null, outcome);
            finish.run();
        });
        for (AlarmRequest alarm : alarms) {
            propose(alarm, outcome -> {
                EtcdError error = outcome.error();
                if (error != null) {
                    result.set(new Outcome(
                            null, error, error.text() + "; the NOSPACE alarm may have been cleared: see alarm list"));
                }
                finish.run();
            });
        }
    }

    /** Returns the requests that raise the active alarms again, each with its origin. */
    private List<AlarmRequest> activations() {
        List<AlarmRequest> requests = new ArrayList<>();
        try (StoreView view = store.openView()) {
            for (AlarmMember alarm : Alarms.list(view.backend(), AlarmType.NOSPACE)) {
                AlarmRequest request = AlarmRequest.newBuilder()
                        .setAction(AlarmAction.ACTIVATE)
                        .setAlarm(AlarmType.NOSPACE)
                        .setMemberID(alarm.getMemberID())
                        .build();
                boolean isOwn = Alarms.isOwn(view.backend(), AlarmType.NOSPACE, alarm.getMemberID());
                requests.add(isOwn ? AlarmOrigin.own(request) : request);
            }
        }
        return requests;
    }

    private void propose(AlarmRequest request, Waiter waiter) {
        proposer.propose(Proposal.own(InternalRaftRequest.ALARM_FIELD_NUMBER, request.toByteArray()), waiter);
    }
}
