package com.example.single;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.host.Disk;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Declares the engine to a member, and creates or recovers its log. The rules are in docs/spi/consensus.md. */
public final class SingleProvider implements ConsensusProvider {
    @Override
    public String name() {
        return "single";
    }

    @Override
    public String description() {
        return "Runs a cluster of one member, with a local log and no replication.";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder().build();
    }

    /** Returns no capability. The kit tests each one that you add. */
    @Override
    public Set<ConsensusCapability> capabilities() {
        return Set.of();
    }

    @Override
    public ConsensusNode open(ConfigValues config, ConsensusContext context) {
        if (context.bootstrap().alone() != null) {
            throw new ClusterException(Reason.UNSUPPORTED, "the engine " + name() + " cannot force a new cluster");
        }
        Disk disk = context.host().disk();
        Path path = context.directory().resolve("entries");
        long applied = context.stateMachine().appliedIndex();
        try {
            if (!disk.exists(path)) {
                if (applied > 0) {
                    throw LogFile.corrupt(path, "is missing, but the state has applied index " + applied);
                }
                Log.create(disk, path, context.identity(), founder(context).context());
            }
            return new SingleNode(context, new Log(disk, path, context.identity(), applied));
        } catch (IOException e) {
            throw new ClusterException(Reason.IO, "cannot open " + path + ": " + e.getMessage(), e);
        }
    }

    private MemberChange founder(ConsensusContext context) {
        List<MemberChange> members = context.bootstrap().initialMembers();
        if (members.size() != 1) {
            throw new ConfigException("the engine " + name() + " needs a new cluster of exactly one member");
        }
        return members.getFirst();
    }
}
