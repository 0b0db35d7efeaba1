package dev.quoin.control.version;

import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.MemberVersion;
import dev.quoin.core.peer.PeerPoller;
import dev.quoin.core.peer.VersionRpc;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Queries all other members once for their versions. Members that are unreachable at all their URLs are omitted. */
final class VersionRound {
    private VersionRound() {}

    /**
     * Starts a round.
     *
     * @param ownVersion this member's API version. A member that runs an early Quoin release lacks the version RPC, and
     *     is assumed to serve this version too
     * @param done receives the versions by member ID, on any thread
     */
    static void query(
            PeerTransport peers,
            Map<Long, List<URI>> others,
            String ownVersion,
            Consumer<Map<Long, MemberVersion>> done) {
        new PeerPoller<MemberVersion>(
                        peers,
                        VersionRpc.METHOD,
                        response -> Optional.ofNullable(MemberVersion.read(response)),
                        cause -> VersionRpc.isUnknown(cause)
                                ? Optional.of(MemberVersion.early(ownVersion))
                                : Optional.empty())
                .askAll(others, done);
    }
}
