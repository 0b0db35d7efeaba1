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
     * Returns this engine's optional features. The conformance kit tests each of them, and checks that the others are
     * rejected.
     */
    Set<ConsensusCapability> capabilities();

    /**
     * Opens the member's log and recovers it. No thread runs and nothing is applied before {@link ConsensusNode#start}.
     *
     * <p>Thread: the thread that starts the node.
     *
     * <p>Blocks: while the log is read.
     *
     * @throws ClusterException {@code CORRUPT}, naming the location, if the log is damaged beyond its tail, belongs to
     *     another member or cluster, or does not reach the state machine's applied index; {@code IO} when it cannot be
     *     read; {@code UNSUPPORTED} for {@link Bootstrap#alone} without {@link ConsensusCapability#GOING_ON_ALONE}
     * @throws ConfigException naming the key and the value, when a value cannot be used
     */
    ConsensusNode open(ConfigValues config, ConsensusContext context);

    /**
     * Opens a member whose log is a {@link SharedLog}. It is called in place of {@link #open(ConfigValues,
     * ConsensusContext)} if the operator has selected a log with {@code --log}, and has the same rules.
     *
     * @param log is closed by the engine in {@link ConsensusNode#close}, and by the caller if this method throws
     * @throws ConfigException if the engine does not support shared logs, which is the default
     */
    default ConsensusNode open(ConfigValues config, ConsensusContext context, SharedLog log) {
        throw new ConfigException("--log would have no effect: the consensus engine " + name() + " has its own log");
    }

    /**
     * Opens a log for inspection, regardless of its owner. The member may be running: this takes no lock and changes
     * nothing.
     *
     * <p>Thread: any.
     *
     * <p>Blocks: while the log is read.
     *
     * @param directory the engine's log directory
     * @throws ClusterException {@code IO} when there is no log, or it cannot be read; a read error may be transient if
     *     the member is running
     * @throws UnsupportedOperationException without {@link ConsensusCapability#LOG_VIEW}, which is the default
     */
    default LogReader openLog(Disk disk, Path directory) {
        throw new UnsupportedOperationException("the consensus engine " + name() + " does not support log inspection");
    }

    /**
     * Creates the log of a member whose state was imported. {@link #open} then continues from there.
     *
     * <p>Thread: any.
     *
     * <p>Blocks: while the log is written.
     *
     * <p>Durability: the whole log is durable on return.
     *
     * @param directory an existing, empty directory for the engine's log
     * @throws ClusterException {@code CORRUPT} when the seed's entries leave a gap; {@code IO} on a disk error
     * @throws UnsupportedOperationException without {@link ConsensusCapability#LOG_SEED}, which is the default
     */
    default void createLog(Disk disk, Path directory, MemberIdentity identity, LogSeed seed) {
        throw new UnsupportedOperationException(
                "the consensus engine " + name() + " cannot create a log from an imported state");
    }
}
