package dev.quoin.testkit.log;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LogRecovery;
import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.host.Disk;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.MemberIdentity;
import java.nio.file.Path;
import java.util.Set;

/** Wraps an engine so that its members use a simulated log instead of an operator-configured log. */
record EngineOnLog(ConsensusProvider engine, SimulatedLog log) implements ConsensusProvider {
    @Override
    public String name() {
        return engine.name();
    }

    @Override
    public String description() {
        return engine.description();
    }

    @Override
    public ConfigSpec configSpec() {
        return engine.configSpec();
    }

    @Override
    public Set<ConsensusCapability> capabilities() {
        return engine.capabilities();
    }

    @Override
    public ConsensusNode open(ConfigValues config, ConsensusContext context) {
        SharedLog client = log.client(context);
        try {
            return engine.open(config, context, client);
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    @Override
    public LogReader openLog(Disk disk, Path directory) {
        return engine.openLog(disk, directory);
    }

    @Override
    public void createLog(Disk disk, Path directory, MemberIdentity identity, LogSeed seed) {
        engine.createLog(disk, directory, identity, seed);
    }

    @Override
    public void recoverLog(LogRecovery recovery) {
        engine.recoverLog(recovery);
    }
}
