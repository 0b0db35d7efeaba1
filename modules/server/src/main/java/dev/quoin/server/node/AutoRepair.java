package dev.quoin.server.node;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.control.admission.Applicant.State;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.data.Damage;
import dev.quoin.server.data.DamagedFiles;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.MemberFile;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of automatic repair that runs between two starts of a node in one process. It remembers why the data cannot
 * be used, waits for a new member ID, and only then moves the files aside. Used by the main thread, except for
 * {@link #beforeHalt}.
 */
final class AutoRepair {
    private static final Logger LOG = LoggerFactory.getLogger(AutoRepair.class);

    private final NodeOptions options;
    private final ForcedStart forced;
    final CompletableFuture<?> stopSignal;
    final DamagedFiles files;

    /** The reason why the next start must not use the data, or null. */
    private @Nullable String unusable;

    private boolean removed;

    /** Thrown if the node does not start, because it stays removed or the process received a stop signal. */
    static final class NotStarted extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    AutoRepair(ForcedStart forced, CompletableFuture<?> stopSignal) {
        this.options = forced.options();
        this.forced = forced;
        this.stopSignal = stopSignal;
        this.files = new DamagedFiles(
                options.identity().dataDir(), options.identity().walDir());
    }

    /** Returns true if a failure was caused by damage, which the next start then repairs. */
    boolean recoversFrom(RuntimeException failure) {
        String damage = Damage.of(failure);
        // An operator who forces a new cluster has chosen this member's data. There is no other copy.
        if (damage == null || unusable != null || options.joining().forceNew()) {
            return false;
        }
        unusable = damage;
        return true;
    }

    /** Makes the next start repair this member, also in another process. */
    void diverged(String reason) {
        unusable = reason;
        mark(reason);
    }

    /** Makes the next start ask whether a repair or an operator has removed this member. */
    void removed() {
        unusable = "this member's ID has been removed from the cluster";
        removed = true;
    }

    /** Records damage that ends the process. The next process might otherwise serve until it reads the same file. */
    void beforeHalt(@Nullable Throwable failure) {
        String damage = Damage.of(failure);
        if (damage != null) {
            mark(damage);
        }
    }

    private void mark(String reason) {
        try {
            files.mark(reason);
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("error", String.valueOf(e.getMessage())).log("cannot mark the data as damaged");
        }
    }

    /**
     * Prepares the data directory for a start. Blocks while unusable data waits for its repair.
     *
     * @return the bootstrap to use if the directory is empty
     * @throws NotStarted if the process must exit
     */
    Supplier<BootstrapPlan> prepare(MemberBootstrap bootstrap) {
        files.requireVolumes();
        String reason = unusable != null || options.joining().forceNew() ? unusable : files.markedReason();
        if (reason == null) {
            return () -> adopt(bootstrap.plan());
        }
        unusable = reason;
        forced.beforeRepair();
        try (DataDirectory directory = DataDirectory.open(files.dataDir())) {
            MemberIdentity former = formerIdentity(directory);
            if (!removed) {
                LOG.atError()
                        .addKeyValue("reason", reason)
                        .log("this member's data is damaged; asking the cluster for a repair. To use the data as it"
                                + " is, restart without --auto-repair");
            }
            BootstrapPlan plan = bootstrap.plan(removed ? State.REMOVED : State.EXISTING, former, reason);
            LOG.atWarn()
                    .addKeyValue("path", files.moveAside(reason))
                    .addKeyValue("reason", reason)
                    .log("moved this member's old files aside; delete them when you no longer need them");
            unusable = null;
            removed = false;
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
