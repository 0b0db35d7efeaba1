package dev.quoin.server.node;

import dev.quoin.api.support.Fsync;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.DurableDirectories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a forgotten {@code --force-new-cluster} from splitting the recovered cluster at the next restart.
 *
 * <p>On disk, a forgotten flag looks like a second loss of the quorum. So if the previous start had the flag too, the
 * member first starts without it, and forces a new cluster only if it finds no leader.
 */
final class ForcedStart {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedStart.class);
    private static final int WAIT_ELECTION_TIMEOUTS = 60;

    private final NodeOptions options;
    private final Path marker;
    private boolean forces;
    private boolean waits;

    ForcedStart(NodeOptions options) {
        this.options = options;
        marker = DataDirectory.logAt(options.identity().dataDir()).resolveSibling("forced");
        try {
            waits = options.joining().forceNew() && isRecorded();
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(marker, e);
        }
        forces = options.joining().forceNew() && !waits;
    }

    private boolean isRecorded() throws IOException {
        return Files.exists(marker) && Arrays.equals(Files.readAllBytes(marker), place());
    }

    /** Identifies this installation. A copy elsewhere must be forced at once, or it would join the original's peers. */
    private byte[] place() throws IOException {
        return ("1 " + options.identity().dataDir().toRealPath() + " "
                        + options.urls().advertisePeer())
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the options for the next assembly of the node. */
    NodeOptions options() {
        return forces ? options : options.withoutForce();
    }

    /** Records a start, and returns true if the node must be assembled again to force a new cluster. */
    boolean mustForce(NodeAssembly node, StopSignal signal) {
        record();
        forces = waits && !findsCluster(node, signal);
        waits = false;
        return forces;
    }

    /**
     * Explains that the flag has no effect on damaged data. Such a member knows only the peers in
     * {@code --initial-cluster}, which may have been replaced, so their silence does not show a lost quorum.
     */
    void beforeRepair() {
        if (waits) {
            LOG.atWarn()
                    .addKeyValue("file", marker)
                    .log("--force-new-cluster has no effect, because it was already used at the last start and the"
                            + " data is damaged; if the quorum is lost again, delete the file and restart");
        }
    }

    /**
     * Records the flag in an empty data directory, such as that after a repair. Must precede the new identity: a start
     * that found only the identity would force a new cluster at once.
     */
    void beforeNewIdentity() {
        waits = false;
        record();
    }

    private void record() {
        try {
            if (!options.joining().forceNew()) {
                Files.deleteIfExists(marker);
            } else if (!isRecorded()) {
                Files.write(marker, place());
                Fsync.file(marker);
                Fsync.directory(marker.resolveSibling("."));
            }
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(marker, e);
        }
    }

    private boolean findsCluster(NodeAssembly node, StopSignal signal) {
        Duration election = options.timing().election();
        LOG.atWarn()
                .addKeyValue(
                        "timeout", election.multipliedBy(WAIT_ELECTION_TIMEOUTS).toSeconds() + "s")
                .log("--force-new-cluster was already used at the last start, and takes effect again only if no leader"
                        + " is found within the timeout; remove the flag unless the quorum is lost again");
        CompletableFuture<Void> found = new CompletableFuture<>();
        node.whenReady(() -> found.complete(null));
        node.whenRemoved(() -> found.complete(null));
        // A refused member hears no leader, but its cluster may be running, and a forced one would evict it.
        node.node().whenBehind(() -> {
            LOG.atWarn()
                    .addKeyValue("file", marker)
                    .log("--force-new-cluster has no effect, because it was already used at the last start and a peer"
                            + " has refused this member; if the quorum is lost again, delete the file and restart");
            found.complete(null);
        });
        for (int i = 0; i < WAIT_ELECTION_TIMEOUTS; i++) {
            CompletableFuture.anyOf(found, signal.received())
                    .completeOnTimeout(null, election.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
            if (found.isDone()
                    || signal.received().isDone()
                    || node.node().consensus().leaderId() != 0) {
                return true;
            }
        }
        return false;
    }
}
