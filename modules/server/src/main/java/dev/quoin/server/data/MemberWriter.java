package dev.quoin.server.data;

import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.server.host.FileDisk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Writes the store, the log and the identity of a member from existing state.
 *
 * @param config the backend's configuration
 */
public record MemberWriter(
        StorageBackendProvider backend, ConfigValues config, ConsensusProvider consensus, Sealing sealing) {

    /** Fills an empty backend and returns the seed of the log. */
    public interface Source {
        LogSeed fill(StorageBackend backend) throws IOException;
    }

    /** Durably writes a member to new directories. The result is complete only if this method returns. */
    public void write(Path dataDir, Path log, MemberIdentity identity, Source source) throws IOException {
        try (DataDirectory directory = DataDirectory.open(dataDir)) {
            StoreOpener opener = new StoreOpener(backend, config, sealing, identity);
            LogSeed seed;
            long directoryId;
            try (StorageBackend store = new StoreHome(directory.store(), opener::open).open()) {
                seed = source.fill(store);
                directoryId = recordedDirectoryId(store, identity.memberId());
            }
            consensus.createLog(new FileDisk(true, sealing), DurableDirectories.create(log), identity, seed);
            directory.guardAgainstEtcd(log);
            directory.record(
                    directoryId == 0
                            ? MemberFile.create(identity, backend.name(), consensus.name())
                            : new MemberFile(identity, backend.name(), consensus.name(), directoryId));
        }
    }

    /** Returns the data directory ID that the peers have on record for a migrated member, or 0 for a new member. */
    private static long recordedDirectoryId(StorageBackend store, long member) {
        try (ReadView view = store.openView()) {
            return ClusterTable.directoryId(view, member);
        }
    }
}
