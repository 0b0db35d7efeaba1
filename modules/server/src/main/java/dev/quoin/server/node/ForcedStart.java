package dev.quoin.server.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.support.Fsync;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.DurableDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets {@code --force-new-cluster} act once, so that a forgotten flag cannot split the recovered cluster.
 *
 * <p>A restart in a partition looks like a second loss of the quorum, so only the operator can ask for another forced
 * start: by deleting the record of the last one, by a start without the flag, or with another bump amount. A resource
 * agent computes that amount anew for each recovery.
 */
final class ForcedStart {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedStart.class);

    /**
     * The effect of the flag on the next assembly of the node. A process begins in any state, and ends up in
     * {@link #NORMAL}. The transitions are:
     *
     * <pre>
     * FORCE          -> NORMAL  the node has started, or gets a new identity
     * FORCE_AND_BUMP -> NORMAL  the revision has been raised, or the node gets a new identity
     * </pre>
     *
     * Each transition writes the record. A process that crashes before then is forced again at its next start.
     */
    private enum State {
        /** The flag is absent, or its use is recorded. */
        NORMAL,
        /** The node forces a new cluster, and serves clients. */
        FORCE,
        /** The node forces a new cluster and applies its log without serving clients. It then stops for the bump. */
        FORCE_AND_BUMP
    }

    private final NodeOptions options;
    private final ForcedBump bump;
    private final Path marker;
    private final Path bumpMarker;
    private State state;

    ForcedStart(NodeOptions options, ForcedBump bump) {
        this.options = options;
        this.bump = bump;
        marker = DataDirectory.logAt(options.identity().dataDir()).resolveSibling("forced");
        bumpMarker = marker.resolveSibling("forced-bump");
        try {
            state = initialState();
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(marker, e);
        }
    }

    private State initialState() throws IOException {
        if (!options.joining().forceNew()) {
            return State.NORMAL;
        }
        if (isRecorded()) {
            LOG.atWarn()
                    .addKeyValue("file", marker)
                    .log("--force-new-cluster has no effect, because it was already used at the last start; remove the"
                            + " flag, or, if the quorum is lost again, delete the file and restart");
            return State.NORMAL;
        }
        return bump.applies() ? State.FORCE_AND_BUMP : State.FORCE;
    }

    private boolean isRecorded() throws IOException {
        return Files.exists(marker) && holds(marker, place()) && (bump.amount() <= 0 || holds(bumpMarker, amount()));
    }

    private static boolean holds(Path file, byte[] content) throws IOException {
        return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content);
    }

    /** Identifies this installation. A copy elsewhere must be forced at once, or it would join the original's peers. */
    private byte[] place() throws IOException {
        return ("1 " + options.identity().dataDir().toRealPath() + " "
                        + options.urls().advertisePeer())
                .getBytes(UTF_8);
    }

    private byte[] amount() {
        return ("1 " + bump.amount()).getBytes(UTF_8);
    }

    /** Returns the options for the next assembly of the node. */
    NodeOptions options() {
        return state == State.NORMAL ? options.withoutForce() : options;
    }

    /** Returns true if the node must serve no client, and must be stopped for {@link #bump} once it is ready. */
    boolean mustBump() {
        return state == State.FORCE_AND_BUMP;
    }

    /** Records a start. A forced start that still needs its bump is not recorded, so that a crash repeats it. */
    void started() {
        if (state != State.FORCE_AND_BUMP) {
            record();
        }
    }

    /** Raises the revision of the stopped member. If that is not possible yet, the next assembly is forced again. */
    void bump() {
        if (bump.run()) {
            record();
        }
    }

    /**
     * Records the flag in an empty data directory, such as that after a repair. Must precede the new identity: a start
     * that found only the identity would force a new cluster at once.
     */
    void beforeNewIdentity() {
        record();
    }

    private void record() {
        state = State.NORMAL;
        try {
            if (!options.joining().forceNew()) {
                Files.deleteIfExists(marker);
                Files.deleteIfExists(bumpMarker);
            } else if (!isRecorded()) {
                if (bump.amount() > 0) {
                    Fsync.file(Files.write(bumpMarker, amount()));
                }
                Fsync.file(Files.write(marker, place()));
                Fsync.directory(marker.resolveSibling("."));
            }
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(marker, e);
        }
    }
}
