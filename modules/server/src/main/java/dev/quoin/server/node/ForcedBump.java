package dev.quoin.server.node;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.backup.restore.RestoredStore;
import dev.quoin.server.config.EncryptionKeys;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.Settings;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.MemberFile;
import dev.quoin.server.data.StoreHome;
import dev.quoin.server.data.StoreOpener;
import dev.quoin.server.host.FileDisk;
import java.nio.file.Path;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code --force-new-cluster-bump-amount}. The survivor may lack writes that clients have seen, so their
 * revisions would otherwise repeat.
 *
 * <p>The bump is not a log entry, which etcd members could not apply. The forced member first applies its whole log
 * without serving clients, and stops. One transaction then raises the revision and supersedes the log, so that later
 * members get a snapshot instead of replaying the log to a lower revision.
 */
record ForcedBump(NodeOptions options, Settings settings, Providers providers) {
    static final String KEY = "force-new-cluster-bump-amount";

    private static final Logger LOG = LoggerFactory.getLogger(ForcedBump.class);

    long amount() {
        return settings.node().number(KEY);
    }

    /** Returns true if a forced start must raise the revision. A member without data has no revisions to repeat. */
    boolean applies() {
        if (amount() == 0) {
            return false;
        }
        // No capability says that an engine restarts its log after a state that is ahead of it.
        if (!providers.consensus().name().equals("raft")) {
            throw new ConfigException("--" + KEY + " needs --consensus=raft");
        }
        return DataDirectory.isInUse(options.identity().dataDir(), log()) || new StartupImport(options).isPending();
    }

    private Path log() {
        return Objects.requireNonNullElse(
                options.identity().walDir(),
                DataDirectory.logAt(options.identity().dataDir()));
    }

    /** Durably raises the revision of the stopped member. Returns false if it must first apply more entries. */
    boolean run() {
        Sealing sealing = EncryptionKeys.read(settings.node());
        try (DataDirectory directory = DataDirectory.open(options.identity().dataDir())) {
            MemberFile member = directory.identity().orElseThrow();
            StoreOpener opener =
                    new StoreOpener(providers.backend(), settings.of(providers.backend()), sealing, member.identity());
            try (StorageBackend store = new StoreHome(directory.store(), opener::open).open();
                    LogReader log = providers.consensus().openLog(new FileDisk(true, sealing), log())) {
                Tail tail = new Tail(store.appliedIndex());
                log.forEach(tail::add);
                if (tail.hasEffect) {
                    return false;
                }
                // The backup must not continue its timeline across the bump.
                directory.forgetFormerCluster();
                raise(store, tail.last);
                return true;
            }
        }
    }

    private void raise(StorageBackend store, long lastIndex) {
        long revision = new RestoredStore(store).bumpAfterLog(amount(), lastIndex);
        // OpenShift's tests read the key bump-amount from the log.
        LOG.atInfo()
                .addKeyValue("bump-amount", amount())
                .addKeyValue("new-latest-revision", revision)
                .log("raised the revision, and marked the history as compacted");
    }

    /** The log entries after the applied index. */
    private static final class Tail {
        private long last;
        private boolean hasEffect;

        Tail(long applied) {
            last = applied;
        }

        void add(LoggedEntry entry) {
            if (entry.index() > last) {
                last = entry.index();
                hasEffect |= entry.kind() != LoggedEntry.Kind.COMMAND || entry.data().length > 0;
            }
        }
    }
}
