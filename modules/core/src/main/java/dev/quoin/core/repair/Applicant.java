package dev.quoin.core.repair;

import dev.quoin.api.peer.MemberIdentity;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A process that has no usable data and needs a member ID.
 *
 * @param peerUrls the advertised peer URLs of the process
 * @param others the peer URLs of each other member in {@code --initial-cluster}
 * @param state the reason for needing an ID
 * @param former the identity in the process's data directory, or null if there is none or it cannot be read
 * @param reason one line that describes the state, for the logs
 * @param obstacle returns a local reason why a repair must not begin now, or null; may block briefly
 */
public record Applicant(
        List<String> peerUrls,
        List<List<URI>> others,
        State state,
        @Nullable MemberIdentity former,
        String reason,
        Supplier<@Nullable String> obstacle) {
    /** The reasons for needing an ID. */
    public enum State {
        /** The data directory shows no trace of a member, and the process is configured to found a cluster. */
        NEW,
        /** The data is damaged or missing, and the process must not found a cluster. */
        LOST,
        /** The data is intact, but its member has been removed, by an operator or by a repair. */
        REMOVED
    }
}
