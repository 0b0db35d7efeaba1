package dev.quoin.node.start;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.control.admission.Applicant;
import dev.quoin.control.admission.Applicant.State;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of automatic repair between two starts of a node in one process. It remembers why the data cannot be used.
 * Confined to the thread that starts the node, except for {@link #beforeHalt}.
 */
public final class RepairState {
    private static final Logger LOG = LoggerFactory.getLogger(RepairState.class);

    final RepairFiles files;
    private final boolean forceNew;

    /** The reason why the next start must not use the data, or null. */
    private @Nullable String unusable;

    private boolean removed;

    public RepairState(RepairFiles files, boolean forceNew) {
        this.files = files;
        this.forceNew = forceNew;
    }

    /** Returns true if a failure was caused by damage, which the next start then repairs. */
    public boolean recoversFrom(RuntimeException failure) {
        String damage = Damage.of(failure);
        // An operator who forces a new cluster has chosen this member's data. There is no other copy.
        if (damage == null || unusable != null || forceNew) {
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
    public void removed() {
        unusable = "this member's ID has been removed from the cluster";
        removed = true;
    }

    /** Records damage that ends the process. The next process might otherwise serve until it reads the same file. */
    public void beforeHalt(@Nullable Throwable failure) {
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

    /** Begins a start, and returns true if this process or an earlier one has found the data unusable. */
    public boolean needsRepair() {
        if (unusable == null && !forceNew) {
            unusable = files.markedReason();
        }
        return unusable != null;
    }

    /**
     * Returns the applicant for a repair, after {@link #needsRepair} has returned true.
     *
     * @param former the identity in the data directory, or null if it cannot be read
     */
    public Applicant applicant(StartOptions options, @Nullable MemberIdentity former) {
        String reason = Objects.requireNonNull(unusable);
        if (!removed) {
            LOG.atError()
                    .addKeyValue("reason", reason)
                    .log("this member's data is damaged; asking the cluster for a repair. To use the data as it"
                            + " is, restart without --auto-repair");
        }
        return options.applicant(true, removed ? State.REMOVED : State.EXISTING, former, reason);
    }

    /** Moves the old files aside. Must follow the admission, because until then they may be the cluster's only copy. */
    public void admitted() {
        String reason = Objects.requireNonNull(unusable);
        LOG.atWarn()
                .addKeyValue("path", files.moveAside(reason))
                .addKeyValue("reason", reason)
                .log("moved this member's old files aside; delete them when you no longer need them");
        unusable = null;
        removed = false;
    }
}
