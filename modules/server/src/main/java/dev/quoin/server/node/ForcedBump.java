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
 * <p>On Raft, the bump is not a log entry, because an etcd member that joins could replay the log, and would ignore it.
 * The forced member first applies its whole log without serving clients, and stops. One transaction then raises the
 * revision and supersedes the log, so that later members get a snapshot instead of replaying the log to a lower
 * revision.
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

    /** Returns true if this start must raise the revision with a log entry instead. */
    boolean needsEntry() {
        return options.joining().forceNew() && amount() == ClockRevision.AMOUNT && !isRaft() && hasData();
    }

    /** Runs a task when the forced member can be stopped for {@link #run}. */
    void whenPossible(RunningNode node, Runnable task) {
        if (amount() == ClockRevision.AMOUNT) {
            node.node().whenClockIsAhead(task);
        } else {
            node.whenReady(task);
        }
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

    /** Durably raises the revision of the stopped member. Returns false if it must first run again. */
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
                RestoredStore state = new RestoredStore(store);
                long amount = amount() == ClockRevision.AMOUNT
                        ? ClockRevision.at(System.currentTimeMillis()) - state.revision()
                        : amount();
                if (tail.hasEffect || amount <= 0) {
                    return false;
                }
                // The backup must not continue its timeline across the bump.
                directory.forgetFormerCluster();
                raise(state, amount, tail.last);
                return true;
            }
        }
    }

    private static void raise(RestoredStore state, long amount, long lastIndex) {
        long revision = state.bumpAfterLog(amount, lastIndex);
        // OpenShift's tests read the key bump-amount from the log.
        LOG.atInfo()
                .addKeyValue("bump-amount", amount)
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
