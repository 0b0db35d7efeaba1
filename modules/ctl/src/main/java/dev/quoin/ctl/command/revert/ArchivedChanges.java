package dev.quoin.ctl.command.revert;

import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.record.HistoryPart;
import dev.quoin.protocol.record.KeyChange;
import dev.quoin.protocol.rpc.AuthRoleListRequest;
import dev.quoin.protocol.rpc.AuthRoleListResponse;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The changes of keys in the backup archive, from {@code quoinutl backup history}. */
final class ArchivedChanges implements AutoCloseable {
    /** The flag that names a user. The global flag {@code --user} is the operator's own login. */
    static final String USER = "changed-by";

    /** Makes the tool fail unless the backup reaches a revision. */
    static final String WAIT_FLAG = "--wait-for-revision=";

    private final Run run;
    private final ArchiveTool tool;
    private final boolean awaitsBackup;

    /** Starts the replay, if the caller has the root role or authentication is disabled. */
    ArchivedChanges(Run run, Client client, List<String> flags) throws IOException, RpcException {
        // Only root may list the roles.
        client.call(
                EtcdMethods.AUTH_ROLE_LIST,
                AuthRoleListRequest.getDefaultInstance(),
                AuthRoleListResponse.class,
                run.freshLimit());
        this.run = run;
        this.awaitsBackup = flags.stream().anyMatch(flag -> flag.startsWith(WAIT_FLAG));
        this.tool = new ArchiveTool(run, client, "history", flags);
    }

    /** Returns the next change, or null after the last. Must not be called again after that. */
    @Nullable
    KeyChange next() throws IOException {
        while (true) {
            HistoryPart part = HistoryPart.parseDelimitedFrom(tool.output());
            if (part == null || part.hasEndRevision() && !tool.succeeds()) {
                throw new IOException("cannot read the backup archive");
            }
            if (part.hasChange()) {
                return part.getChange();
            }
            if (part.hasEndRevision()) {
                warnIfBehind(part.getEndRevision());
                return null;
            }
            tool.requireCluster(part.getClusterId());
        }
    }

    private void warnIfBehind(long revision) {
        if (revision < tool.clusterRevision() && !awaitsBackup) {
            run.err()
                    .println("Warning: the backup ends at revision " + revision + ", so the changes from there to"
                            + " revision " + tool.clusterRevision() + " are missing");
        }
    }

    @Override
    public void close() {
        tool.close();
    }
}
