package dev.quoin.core.version;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.MemberVersion;
import dev.quoin.core.peer.VersionRpc;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Queries all other members once for their versions. Members that are unreachable at all their URLs are omitted. */
final class VersionRound {
    private final PeerTransport peers;
    private final String ownVersion;
    private final Consumer<Map<Long, MemberVersion>> done;
    private final Map<Long, MemberVersion> replies = new HashMap<>();
    private int open;

    private VersionRound(PeerTransport peers, String ownVersion, int open, Consumer<Map<Long, MemberVersion>> done) {
        this.peers = peers;
        this.ownVersion = ownVersion;
        this.open = open;
        this.done = done;
    }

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
        if (others.isEmpty()) {
            done.accept(Map.of());
            return;
        }
        VersionRound round = new VersionRound(peers, ownVersion, others.size(), done);
        others.forEach((member, urls) -> round.query(member, urls, 0));
    }

    private void query(long member, List<URI> urls, int at) {
        if (at == urls.size()) {
            onResponse(member, null);
            return;
        }
        peers.call(urls.get(at), VersionRpc.METHOD, new byte[0], new Completion<>() {
            @Override
            public void done(byte[] reply) {
                onResponse(member, MemberVersion.read(reply));
            }

            @Override
            public void failed(ClusterException cause) {
                if (VersionRpc.isUnknown(cause)) {
                    onResponse(member, MemberVersion.early(ownVersion));
                } else {
                    query(member, urls, at + 1);
                }
            }
        });
    }

    private void onResponse(long member, @Nullable MemberVersion version) {
        boolean last;
        synchronized (this) {
            if (version != null) {
                replies.put(member, version);
            }
            last = --open == 0;
        }
        if (last) {
            done.accept(replies);
        }
    }
}
