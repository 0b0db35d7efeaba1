package dev.quoin.node.check;

import dev.quoin.core.cluster.Alarms;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmType;
import java.util.List;

/** Reports the active alarms of the cluster. */
final class AlarmCheck implements Check {

    private final MemberFacts facts;

    AlarmCheck(MemberFacts facts) {
        this.facts = facts;
    }

    @Override
    public List<Problem> run() {
        try (StoreView view = facts.store().openView()) {
            return Alarms.list(view.backend(), AlarmType.NONE).stream()
                    .map(this::problem)
                    .toList();
        }
    }

    private Problem problem(AlarmMember alarm) {
        String name = facts.names().of(alarm.getMemberID());
        String subject = alarm.getAlarm() + " " + name;
        String summary = "The alarm " + alarm.getAlarm() + " is active for member " + name + ".";
        if (alarm.getAlarm() == AlarmType.NOSPACE) {
            long quota = facts.quotaBytes().getAsLong();
            return Problem.error(
                    subject,
                    summary,
                    "The cluster rejects new data. The store holds "
                            + CheckText.bytes(facts.store().inUseBytes())
                            + (quota > 0 ? ", and its quota is " + CheckText.bytes(quota) + "." : "."),
                    "Find what fills the store with `quoinctl du`, and follow \"Free space\" in docs/recovery.md.");
        }
        return Problem.error(
                subject,
                summary,
                "The cluster rejects writes until the alarm is cleared.",
                "Follow \"Repair a corrupt member\" in docs/recovery.md.");
    }
}
