package dev.quoin.node.check;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Clock;
import dev.quoin.backup.upload.BackupFault;
import dev.quoin.control.view.MemberMonitor;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.cost.CostJournal;
import dev.quoin.core.cost.CostTable;
import dev.quoin.core.health.MemberHealth;
import dev.quoin.core.maintenance.CompactionOptions;
import dev.quoin.core.peer.PeerExchange;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.store.Store;
import dev.quoin.core.watch.WatchSurvey;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The components from which the checks read. All are thread-safe.
 *
 * @param names the names of the members, which {@link HealthChecks} keeps current
 * @param backup returns the faults of the continuous backup, if the member has one
 * @param journal returns the record of the previous process, if the member keeps one
 * @param machineSource returns the facts that the server provides
 */
public record MemberFacts(
        MemberContext context,
        MemberNames names,
        MemberHealth health,
        PeerHub peers,
        PeerExchange exchange,
        MemberMonitor monitor,
        LongSupplier quotaBytes,
        CompactionOptions compaction,
        WatchSurvey watches,
        CostTable costs,
        Supplier<Optional<List<BackupFault>>> backup,
        Supplier<Optional<CostJournal>> journal,
        Supplier<MachineFacts> machineSource) {
    /** Returns this member's name. */
    String name() {
        return names.of(context.id());
    }

    Clock clock() {
        return context.clock();
    }

    Store store() {
        return context.store();
    }

    ConsensusStatus status() {
        return context.consensus().status();
    }

    MachineFacts machine() {
        return machineSource.get();
    }
}
