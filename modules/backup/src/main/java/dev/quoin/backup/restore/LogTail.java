package dev.quoin.backup.restore;

import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.host.Host;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.apply.Replayer;
import dev.quoin.core.etcdformat.LoggedRequests;
import dev.quoin.core.lease.LeaseOptions;
import dev.quoin.core.store.Store;

/**
 * The commands that a stopped member's log has and its store lacks. They include those after the recorded commit index,
 * because that index can lag behind acknowledged writes. A forced cluster keeps them for the same reason.
 */
public final class LogTail {
    private final LogReader log;
    private final long applied;
    private long last;
    private long commands;

    /** Finds the entries that follow the applied index without a gap. */
    public LogTail(LogReader log, long applied) {
        this.log = log;
        this.applied = applied;
        this.last = applied;
        log.forEach(entry -> {
            if (entry.index() == last + 1) {
                last++;
                commands += command(entry).length > 0 ? 1 : 0;
            }
        });
    }

    /** Returns the number of commands. */
    public long commands() {
        return commands;
    }

    /** Returns true if committed entries are missing, as after a crash during the installation of a snapshot. */
    public boolean hasGap() {
        return last < log.commitIndex();
    }

    /** Applies the commands to a copy of the member's store. */
    public void applyTo(StorageBackend copy, Host host) {
        try (Replayer replayer = new Replayer(host, Store.open(copy))) {
            log.forEach(entry -> {
                byte[] command = entry.index() > applied && entry.index() <= last ? command(entry) : new byte[0];
                if (command.length > 0) {
                    replayer.apply(command, LeaseOptions.DEFAULT.minSeconds());
                }
            });
            replayer.commit();
        }
    }

    private static byte[] command(LoggedEntry entry) {
        return entry.kind() == LoggedEntry.Kind.COMMAND && entry.data().length > 0
                ? LoggedRequests.toV3(entry.data())
                : new byte[0];
    }
}
