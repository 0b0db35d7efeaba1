package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.backup.restore.LogTail;
import dev.quoin.core.etcdformat.Restored;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.MemberFile;
import dev.quoin.server.data.StoreOpener;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCatalog;
import java.nio.file.Path;

/**
 * Seeds the log of another consensus engine from a member's state. The old log must have no unapplied entries, because
 * they would be lost.
 */
final class NewLog {
    private final PluginCatalog plugins;
    private final Disk disk;
    private final MissingWrites missing;

    NewLog(PluginCatalog plugins, Sealing sealing, MissingWrites missing) {
        this.missing = missing;
        this.plugins = plugins;
        this.disk = new FileDisk(true, sealing);
    }

    /**
     * Creates the log.
     *
     * @param copy the new data directory, which already holds the state
     * @return the applied index of the state
     */
    long begin(Path oldLog, DataDirectory copy, MemberFile member, StoreOpener opener, String consensus) {
        ConsensusProvider target = plugins.choose(Kind.CONSENSUS, ConsensusProvider.class, consensus);
        LogSeed seed;
        try (StorageBackend store = NewMember.open(copy, opener)) {
            seed = Restored.emptyLog(store);
        }
        long index = seed.state().index();
        requireNothingBehind(member.consensus(), oldLog, index);
        target.createLog(disk, copy.log(), member.identity(), seed);
        return index;
    }

    private void requireNothingBehind(String consensus, Path log, long index) {
        ConsensusProvider former = plugins.choose(Kind.CONSENSUS, ConsensusProvider.class, consensus);
        if (!former.capabilities().contains(ConsensusCapability.LOG_VIEW)) {
            return;
        }
        try (LogReader entries = former.openLog(disk, log)) {
            entries.forEach(entry -> requireApplied(entry, index));
            entries.damage().ifPresent(damage -> missing.report(String.valueOf(damage.getMessage())));
            if (new LogTail(entries, index).hasGap()) {
                missing.report("the log does not continue the store");
            }
        }
    }

    private static void requireApplied(LoggedEntry entry, long index) {
        boolean empty = entry.kind() == LoggedEntry.Kind.COMMAND && entry.data().length == 0;
        if (entry.index() > index && !empty) {
            throw new ConfigException("the log holds entry " + entry.index() + ", and the state ends at " + index
                    + ": start the member with its current settings, then stop it gracefully");
        }
    }
}
