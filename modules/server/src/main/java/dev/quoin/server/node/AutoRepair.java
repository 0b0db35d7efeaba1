package dev.quoin.server.node;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.node.start.BootstrapPlan;
import dev.quoin.node.start.Damage;
import dev.quoin.node.start.NotStartedException;
import dev.quoin.node.start.RepairState;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.data.DamagedFiles;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.MemberFile;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs automatic repair on the data directory, between two starts of a node in one process. It waits for a new member
 * ID, and only then moves the files aside. Used by the main thread.
 */
final class AutoRepair {
    private final NodeOptions options;
    private final ForcedStart forced;
    final CompletableFuture<?> stopSignal;
    final RepairState state;
    private final DamagedFiles files;

    AutoRepair(ForcedStart forced, CompletableFuture<?> stopSignal) {
        this.options = forced.options();
        this.forced = forced;
        this.stopSignal = stopSignal;
        this.files = new DamagedFiles(
                options.identity().dataDir(), options.identity().walDir());
        this.state = new RepairState(files, options.joining().forceNew());
    }

    /**
     * Prepares the data directory for a start. Blocks while unusable data waits for its repair.
     *
     * @return the bootstrap to use if the directory is empty
     * @throws NotStartedException if the process must exit
     */
    Supplier<BootstrapPlan> prepare(MemberBootstrap bootstrap) {
        files.requireVolumes();
        if (!state.needsRepair()) {
            return () -> adopt(bootstrap.plan());
        }
        try (DataDirectory directory = DataDirectory.open(files.dataDir())) {
            BootstrapPlan plan = bootstrap.plan(state.applicant(bootstrap.startOptions(), formerIdentity(directory)));
            state.admitted();
            return () -> adopt(plan);
        }
    }

    private BootstrapPlan adopt(BootstrapPlan plan) {
        forced.beforeNewIdentity();
        return plan;
    }

    /** Returns the identity in the directory, or null if it has none or the identity file is damaged too. */
    private @Nullable MemberIdentity formerIdentity(DataDirectory directory) {
        try {
            MemberFile member = directory.identity().orElse(null);
            if (member == null) {
                return null;
            }
            MemberHome.requireSame(options, member);
            return member.identity();
        } catch (ConfigException e) {
            if (Damage.of(e) == null) {
                throw e;
            }
            return null;
        }
    }
}
