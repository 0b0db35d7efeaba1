package dev.quoin.api.consensus;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Disk;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.MemberIdentity;
import java.nio.file.Path;
import java.util.Set;

/** The extension point for consensus engines. */
public interface ConsensusProvider extends Provider {
    /**
     * Returns the optional features that this engine supports. The conformance kit tests each supported feature. The
     * kit also checks that the engine rejects calls that need an unsupported feature.
     */
    Set<ConsensusCapability> capabilities();

    /**
     * Opens the member's log and recovers it. No thread runs and nothing is applied before {@link ConsensusNode#start}.
     *
     * <p>Thread: the thread that starts the node.
     *
     * <p>Blocks: while the log is read.
     *
     * @throws ClusterException {@code CORRUPT} if the log is damaged anywhere other than at its tail, if it belongs to
     *     another member or cluster, or if it ends before the state machine's applied index. The message names the
     *     location. {@code IO} if the log cannot be read. {@code UNSUPPORTED} if {@link Bootstrap#alone} is set but the
     *     engine lacks {@link ConsensusCapability#GOING_ON_ALONE}.
     * @throws ConfigException naming the key and the value, if a value cannot be used
     */
    ConsensusNode open(ConfigValues config, ConsensusContext context);

    /**
     * Opens a member whose log is a {@link SharedLog}. If the operator has selected a log with {@code --log}, the node
     * calls this method instead of {@link #open(ConfigValues, ConsensusContext)}. The same rules apply to both methods.
     *
     * @param log the shared log. The engine closes it in {@link ConsensusNode#close}. If this method throws, the caller
     *     closes it.
     * @throws ConfigException if the engine does not support shared logs; the default implementation always throws it
     */
    default ConsensusNode open(ConfigValues config, ConsensusContext context, SharedLog log) {
        throw new ConfigException("--log would have no effect: the consensus engine " + name() + " has its own log");
    }

    /**
     * Opens a log for inspection, no matter which member it belongs to. That member may be running, because this method
     * takes no lock and changes nothing.
     *
     * <p>Thread: any.
     *
     * <p>Blocks: while the log is read.
     *
     * @param directory the engine's log directory
     * @throws ClusterException {@code IO} when there is no log, or it cannot be read; a read error may be transient if
     *     the member is running
     * @throws UnsupportedOperationException if the engine lacks {@link ConsensusCapability#LOG_VIEW}; the default
     *     implementation always throws it
     */
    default LogReader openLog(Disk disk, Path directory) {
        throw new UnsupportedOperationException("the consensus engine " + name() + " does not support log inspection");
    }

    /**
     * Creates the log of a member whose state was imported. A later {@link #open} continues from that log.
     *
     * <p>Thread: any.
     *
     * <p>Blocks: while the log is written.
     *
     * <p>Durability: the whole log is durable on return.
     *
     * @param directory an existing, empty directory for the engine's log
     * @throws ClusterException {@code CORRUPT} when the seed's entries leave a gap; {@code IO} on a disk error
     * @throws UnsupportedOperationException if the engine lacks {@link ConsensusCapability#LOG_SEED}; the default
     *     implementation always throws it
     */
    default void createLog(Disk disk, Path directory, MemberIdentity identity, LogSeed seed) {
        throw new UnsupportedOperationException(
                "the consensus engine " + name() + " cannot create a log from an imported state");
    }

    /**
     * Starts a new external log from the state of a running member, after the old log has lost records. Runs in a
     * tool's process. Must not discard a write that any member has applied, and must be safe to repeat.
     *
     * <p>Thread: any.
     *
     * <p>Blocks: until the members use the new log.
     *
     * @throws ClusterException with the operator's next step, if the recovery is refused or incomplete. The default
     *     implementation always throws it, with {@code UNSUPPORTED}
     */
    default void recoverLog(LogRecovery recovery) {
        throw new ClusterException(
                ClusterException.Reason.UNSUPPORTED,
                "the consensus engine " + name() + " has no external log to recover");
    }
}
