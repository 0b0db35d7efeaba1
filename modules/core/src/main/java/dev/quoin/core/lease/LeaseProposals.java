package dev.quoin.core.lease;

import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.LeaseCheckpointRequest;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Proposes the leader's lease revocations and checkpoints to the log. Must be thread-safe and must not block. */
public interface LeaseProposals {
    /**
     * An expired lease.
     *
     * @param stillExpired checked again just before the revocation is proposed, on any thread
     */
    record Expired(long id, BooleanSupplier stillExpired) {}

    /** Proposes revocations after confirming that this member still leads. Skips leases that were renewed meanwhile. */
    void revoke(List<Expired> leases);

    /**
     * Proposes a checkpoint of remaining TTLs.
     *
     * @param done called on any thread. It receives null once the checkpoint is applied, or the error if the proposal
     *     failed or may have failed
     */
    void checkpoint(LeaseCheckpointRequest request, Consumer<@Nullable EtcdError> done);

    /** Returns false if no new checkpoints may be proposed. Clearing a checkpoint is always allowed. */
    default boolean mayCheckpoint() {
        return true;
    }
}
