package dev.quoin.core.cost;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.health.Condition;
import dev.quoin.protocol.cost.MemberVitals;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Collects the state of the member and its process during the current minute. Thread-safe. */
public final class MinuteVitals {
    private final MemberContext context;
    private final LongSupplier quotaBytes;
    private final DeletionTable deletions;
    private final Set<Condition.State> states = new ConcurrentSkipListSet<>();
    private volatile @Nullable ProcessVitals process;

    public MinuteVitals(MemberContext context, LongSupplier quotaBytes, CostTable table) {
        this.deletions = table.deletions();
        this.context = context;
        this.quotaBytes = quotaBytes;
    }

    public void setProcess(ProcessVitals source) {
        process = source;
    }

    /** Records the result of a health check. */
    public void observe(Condition condition) {
        deletions.sample(context.clock().nanoTime(), context.store().revision());
        if (!condition.is(Condition.State.HEALTHY)) {
            states.add(condition.state());
        }
    }

    MemberVitals.Builder read(boolean endsMinute) {
        ConsensusStatus status = context.consensus().status();
        MemberVitals.Builder vitals = MemberVitals.newBuilder()
                .setLeaderId(status.leaderId())
                .setTerm(status.term())
                .setRevision(context.store().revision())
                .setCompactedRevision(context.store().compacted())
                .setStoreBytes(context.store().inUseBytes())
                .setQuotaBytes(quotaBytes.getAsLong())
                .addAllDeletions(deletions.read(endsMinute));
        for (Condition.State state : List.copyOf(states)) {
            vitals.addStates(state.label());
            if (endsMinute) {
                states.remove(state);
            }
        }
        ProcessVitals measured = process;
        if (measured != null) {
            measured.addTo(vitals, endsMinute);
        }
        return vitals;
    }
}
