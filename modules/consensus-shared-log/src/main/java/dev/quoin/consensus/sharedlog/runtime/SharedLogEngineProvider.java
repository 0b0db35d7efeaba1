package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.LogRecovery;
import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.host.Disk;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.consensus.sharedlog.order.CheckpointStore;
import dev.quoin.consensus.sharedlog.place.Checkpoint;
import dev.quoin.consensus.sharedlog.place.CheckpointFile;
import dev.quoin.consensus.sharedlog.place.LogKey;
import dev.quoin.consensus.sharedlog.recovery.RecoveryRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;

/** Provides consensus on a log that is stored outside the cluster. */
public final class SharedLogEngineProvider implements ConsensusProvider {
    /** For {@link java.util.ServiceLoader}. */
    public SharedLogEngineProvider() {}

    @Override
    public String name() {
        return "shared-log";
    }

    @Override
    public String description() {
        return "Consensus on an external log in a database or message broker, selected with --log";
    }

    @Override
    public ConfigSpec configSpec() {
        return EngineOptions.spec();
    }

    @Override
    public Set<ConsensusCapability> capabilities() {
        return EnumSet.of(
                ConsensusCapability.MEMBER_CHANGES,
                ConsensusCapability.LEADER_TRANSFER,
                ConsensusCapability.LOG_SEED,
                ConsensusCapability.LOG_ELSEWHERE);
    }

    @Override
    public ConsensusNode open(ConfigValues config, ConsensusContext context) {
        throw new ConfigException("--consensus=shared-log needs a log: select one with --log");
    }

    @Override
    public ConsensusNode open(ConfigValues config, ConsensusContext context, SharedLog log) {
        if (context.bootstrap().alone() != null) {
            throw new ClusterException(
                    Reason.UNSUPPORTED,
                    "a member on a shared log needs no quorum: use member remove instead of forcing a new cluster");
        }
        Disk disk = context.host().disk();
        CheckpointFile file = new CheckpointFile(disk, context.directory(), context.identity());
        LogKey key = new LogKey(disk, context.directory(), context.identity().clusterId());
        CheckpointStore checkpoint =
                new CheckpointStore(file, key, context.stateMachine().appliedIndex());
        return new SharedLogMember(EngineOptions.of(config), context, log, checkpoint);
    }

    /**
     * Prepares this member to start a new shared log from the seed's state. Fails if the seed contains logged commands
     * that the state does not include.
     */
    @Override
    public void createLog(Disk disk, Path directory, MemberIdentity identity, LogSeed seed) {
        long last = seed.state().index();
        while (seed.entries().hasNext()) {
            LoggedEntry entry = seed.entries().next();
            if (entry.kind() == LoggedEntry.Kind.COMMAND && entry.data().length > 0) {
                throw new ClusterException(
                        Reason.UNSUPPORTED,
                        "the command at index " + entry.index() + " is logged, but not in the state, and the engine "
                                + name() + " cannot import it: start the member on its "
                                + "original data directory, then stop it cleanly");
            }
            last = Math.max(last, entry.index());
        }
        try {
            new CheckpointFile(disk, directory, identity).save(Checkpoint.seeded(last, seed.term()));
        } catch (IOException e) {
            throw new ClusterException(Reason.IO, directory + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void recoverLog(LogRecovery recovery) {
        new RecoveryRun(recovery).run();
    }
}
