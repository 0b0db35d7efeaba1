package dev.quoin.consensus.sharedlog.snapshot;

import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.consensus.sharedlog.order.Progress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends requested snapshots: one at a time per member, and to a limited number of members at once. */
public final class OutgoingSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(OutgoingSnapshots.class);
    private static final int MAX = 4;

    private final PeerTransport peers;
    private final Set<Long> receiving = ConcurrentHashMap.newKeySet();
    /** The last request served for each member. Used only by the apply thread. */
    private final Map<Long, Long> served = new HashMap<>();

    /** Creates a sender that uses the peer transport. */
    public OutgoingSnapshots(PeerTransport peers) {
        this.peers = peers;
    }

    /**
     * Sends a snapshot of the current state, unless this request was already served.
     *
     * @param key the log's wrapped key, or an empty array
     * @param open opens the snapshot
     */
    public void send(
            long member,
            long request,
            Progress now,
            byte[] key,
            SnapshotHead.Proof proof,
            Supplier<SnapshotSource> open) {
        boolean again = Long.valueOf(request).equals(served.get(member));
        if (again || receiving.size() >= MAX || !receiving.add(member)) {
            return;
        }
        served.put(member, request);
        SnapshotSource source = open.get();
        SnapshotHead head = new SnapshotHead(source.meta(), now.position(), now.numbering(), now.claim(), key, proof);
        String name = Long.toHexString(member);
        LOG.atInfo()
                .addKeyValue("to", name)
                .addKeyValue("index", source.meta().index())
                .log("sending a snapshot to a member whose records were trimmed from the shared log");
        peers.sendSnapshot(member, head.encode(), source, new Completion<>() {
            @Override
            public void done(Void nothing) {
                receiving.remove(member);
                LOG.atInfo().addKeyValue("to", name).log("the member received the snapshot");
            }

            @Override
            public void failed(ClusterException cause) {
                receiving.remove(member);
                LOG.atWarn()
                        .addKeyValue("to", name)
                        .addKeyValue("error", String.valueOf(cause.getMessage()))
                        .log("snapshot transfer failed; the member will request another");
            }
        });
    }
}
