package dev.quoin.core.backup.upload;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.peer.PeerHub;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Asks the other members for the {@linkplain BackupOptions#location locations} of their data directories. The leader
 * records them, so that a copy of the cluster recognizes itself under any leader. Thread-safe.
 */
public final class PeerLocations {
    private static final String METHOD = "backup-location";
    private static final int BYTES = 2 * Long.BYTES;

    private final MemberContext context;
    private final PeerHub peers;

    /** Registers the RPC handler. */
    public PeerLocations(MemberContext context, PeerHub peers, long directoryId, long location) {
        this.context = context;
        this.peers = peers;
        peers.respond(
                METHOD,
                (request, respond) -> respond.done(ByteBuffer.allocate(BYTES)
                        .putLong(directoryId)
                        .putLong(location)
                        .array()));
    }

    /** Puts each location into a thread-safe map, by data directory ID, when its response arrives. */
    void ask(Map<Long, Long> locations) {
        for (List<URI> urls : new TreeMap<>(PeerDirectory.others(context.store(), context.id())).values()) {
            urls.forEach(url -> ask(url, locations));
        }
    }

    private void ask(URI url, Map<Long, Long> locations) {
        peers.call(url, METHOD, new byte[0], new Completion<>() {
            @Override
            public void done(byte[] response) {
                if (response.length >= BYTES) {
                    ByteBuffer fields = ByteBuffer.wrap(response);
                    locations.put(fields.getLong(0), fields.getLong(Long.BYTES));
                }
            }

            @Override
            public void failed(ClusterException cause) {
                // The member is down, has no backup, or runs etcd or an earlier release.
            }
        });
    }
}
