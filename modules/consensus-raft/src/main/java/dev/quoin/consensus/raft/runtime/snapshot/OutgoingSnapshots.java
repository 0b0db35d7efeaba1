package dev.quoin.consensus.raft.runtime.snapshot;

import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.peer.EtcdCodec;
import dev.quoin.consensus.raft.peer.PeerCodec;
import dev.quoin.consensus.raft.runtime.member.Memberships;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a snapshot to a follower if the entries that the follower needs have been compacted. When the algorithm
 * requests a snapshot, the apply thread opens one in the background. The algorithm receives that snapshot on its next
 * request. Owned by the raft thread.
 *
 * <p>The log must not be compacted past a snapshot's index until the recipient can resume replication. If the log were
 * compacted earlier, the follower would need one snapshot after another while the cluster is under load.
 */
public final class OutgoingSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(OutgoingSnapshots.class);

    private final PeerTransport peers;
    private final Runnable open;
    private final Outcome outcome;
    private final long keepNanos;
    private @Nullable SnapshotSource prepared;
    private long preparedAt;
    private boolean opening;

    /** The snapshot in flight or recently delivered, by follower ID. */
    private final Map<Long, Sent> recipients = new HashMap<>();

    /**
     * A snapshot that was sent to a follower.
     *
     * @param index the snapshot's index
     * @param until the time until which the entries after that index are retained, or null while the snapshot is in
     *     flight
     */
    private record Sent(long index, @Nullable Long until) {}

    /** Receives the result of a transfer, on any thread. */
    public interface Outcome {
        void sent(long peer, boolean delivered);
    }

    /**
     * Creates the sender.
     *
     * @param open opens a snapshot asynchronously and then calls {@link #opened}
     * @param keepNanos how long an unused snapshot stays open; also how long the log retains the entries that follow a
     *     delivered snapshot
     */
    public OutgoingSnapshots(PeerTransport peers, Runnable open, Outcome outcome, long keepNanos) {
        this.peers = peers;
        this.open = open;
        this.outcome = outcome;
        this.keepNanos = keepNanos;
    }

    /**
     * Returns the open snapshot if its index is at least {@code atLeast}. Otherwise starts to open one and returns
     * null.
     */
    public @Nullable Snapshot offer(long atLeast) {
        SnapshotSource ready = prepared;
        if (ready != null && ready.meta().index() >= atLeast) {
            SnapshotMeta meta = ready.meta();
            return new Snapshot(meta.index(), meta.term(), Memberships.toConfState(meta.membership()), Entry.NO_DATA);
        }
        if (!opening) {
            opening = true;
            open.run();
        }
        return null;
    }

    /**
     * Handles a {@link SnapshotRequest}. If a suitable snapshot is already open, sends it. If not, starts opening one,
     * which will be sent in response to the next request.
     */
    public void requested(PeerMessage request) {
        Sent earlier = recipients.get(request.from());
        Snapshot snapshot = earlier != null && earlier.until == null ? null : offer(SnapshotRequest.minIndex(request));
        if (snapshot != null) {
            send(SnapshotRequest.response(request, snapshot));
        }
    }

    public void opened(SnapshotSource source, long now) {
        opening = false;
        closePrepared();
        prepared = source;
        preparedAt = now;
    }

    public void send(InstallSnapshot message) {
        SnapshotSource source = prepared;
        long peer = message.to();
        if (source == null || source.meta().index() != message.snapshot().index()) {
            // The open snapshot was already sent to another follower. Report a failure, so that this follower gets the
            // next snapshot.
            outcome.sent(peer, false);
            return;
        }
        prepared = null;
        recipients.put(peer, new Sent(source.meta().index(), null));
        LOG.info("sending snapshot at index {} to {}", message.snapshot().index(), Long.toHexString(peer));
        PeerLanguage language = peers.language(peer);
        SnapshotSource sent = language == PeerLanguage.ETCD ? source.forEtcd() : source;
        List<byte[]> encoded = language == PeerLanguage.ETCD
                ? EtcdCodec.encode(message, UnaryOperator.identity(), sent.announcement())
                : PeerCodec.encode(message, 0);
        peers.sendSnapshot(peer, language, SnapshotSpool.join(encoded), sent, new Completion<>() {
            @Override
            public void done(Void nothing) {
                outcome.sent(peer, true);
            }

            @Override
            public void failed(ClusterException cause) {
                LOG.warn("sending a snapshot to {} failed: {}", Long.toHexString(peer), cause.getMessage());
                outcome.sent(peer, false);
            }
        });
    }

    /** Records the end of a transfer. */
    public void ended(long peer, boolean delivered, long now) {
        Sent sent = recipients.remove(peer);
        if (sent != null && delivered) {
            recipients.put(peer, new Sent(sent.index, now + keepNanos));
        }
    }

    /** Returns the highest compaction index that does not force a follower to fetch another snapshot. */
    public long maxCompactionIndex() {
        return recipients.values().stream().mapToLong(Sent::index).min().orElse(Long.MAX_VALUE);
    }

    public void tick(long now) {
        recipients.values().removeIf(sent -> sent.until != null && now - sent.until >= 0);
        if (prepared != null && now - preparedAt >= keepNanos) {
            closePrepared();
        }
    }

    public void closePrepared() {
        SnapshotSource source = prepared;
        prepared = null;
        if (source != null) {
            try {
                source.close();
            } catch (IOException e) {
                LOG.warn("closing a snapshot failed: {}", e.getMessage());
            }
        }
    }
}
