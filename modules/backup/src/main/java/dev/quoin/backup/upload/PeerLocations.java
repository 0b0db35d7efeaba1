package dev.quoin.backup.upload;

import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.peer.PeerPoller;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asks the other members for the {@linkplain BackupOptions#location locations} of their data directories. The leader
 * records them, so that a copy of the cluster recognizes itself under any leader. Thread-safe.
 */
public final class PeerLocations {
    private static final String METHOD = "backup-location";
    private static final int BYTES = 2 * Long.BYTES;

    private final MemberContext context;
    private final PeerPoller<ByteBuffer> poller;

    /** Registers the RPC handler. */
    public PeerLocations(MemberContext context, PeerHub peers, long directoryId, long location) {
        this.context = context;
        this.poller = new PeerPoller<>(
                peers,
                METHOD,
                response -> response.length < BYTES ? Optional.empty() : Optional.of(ByteBuffer.wrap(response)),
                _ -> Optional.empty());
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
            poller.ask(
                    urls,
                    response ->
                            response.ifPresent(fields -> locations.put(fields.getLong(0), fields.getLong(Long.BYTES))));
        }
    }
}
