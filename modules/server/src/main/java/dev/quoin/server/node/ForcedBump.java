package dev.quoin.server.node;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.backup.restore.RestoredStore;
import dev.quoin.core.maintenance.ClockRevision;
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
 * Raises the revision at a forced start: by {@code --force-new-cluster-bump-amount}, or else to the clock. The survivor
 * may lack writes that clients have seen, so their revisions would otherwise repeat.
 *
 * <p>By default, the member marks its store, so that it raises the revision with a log entry even if the start is
 * interrupted and the flag is removed. An explicit amount is added while the member is stopped.
 *
 * <p>An etcd member that joins later must not replay the log to a lower revision. On Raft, the forced member therefore
 * applies its whole log without serving clients, and stops. One transaction then supersedes the log, so that later
 * members get a snapshot.
 */
record ForcedBump(NodeOptions options, Settings settings, Providers providers) {
    static final String KEY = "force-new-cluster-bump-amount";

    private static final Logger LOG = LoggerFactory.getLogger(ForcedBump.class);

    /** Returns the amount to add to the revision, or {@link ClockRevision#AMOUNT}. */
    long amount() {
        return settings.node().isGiven(KEY) ? settings.node().number(KEY) : ClockRevision.AMOUNT;
    }

    /** Returns true if a forced start must stop the member for {@link #run}. */
    boolean applies() {
        if (amount() > 0 && !isRaft()) {
            throw new ConfigException("--" + KEY + " needs --consensus=raft");
        }
        return amount() != 0 && isRaft() && hasData();
    }

    /** Returns true if this start forces a new cluster from existing data. Must precede the node's assembly. */
    boolean isRecovery() {
        return options.joining().forceNew() && hasData();
    }

    /** No capability says that an engine restarts its log after a state that is ahead of it. */
    private boolean isRaft() {
        return providers.consensus().name().equals("raft");
    }

    /** A member without data has no revisions to repeat. */
    private boolean hasData() {
        return DataDirectory.isInUse(options.identity().dataDir(), log()) || new StartupImport(options).isPending();
    }

    private Path log() {
        return Objects.requireNonNullElse(
                options.identity().walDir(),
                DataDirectory.logAt(options.identity().dataDir()));
    }

    /** Durably completes the bump of the stopped member. Returns false if it must first apply more entries. */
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
                supersedeLog(store, tail.last);
                return true;
            }
        }
    }

    private void supersedeLog(StorageBackend store, long lastIndex) {
        long revision = new RestoredStore(store).bumpAfterLog(amount(), lastIndex);
        if (amount() > 0) {
            // OpenShift's tests read the key bump-amount from the log.
            LOG.atInfo()
                    .addKeyValue("bump-amount", amount())
                    .addKeyValue("new-latest-revision", revision)
                    .log("raised the revision, and marked the history as compacted");
        }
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
