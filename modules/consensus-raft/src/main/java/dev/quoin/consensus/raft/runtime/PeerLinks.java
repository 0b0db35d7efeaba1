package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.MessageType;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import dev.quoin.consensus.raft.peer.EtcdCodec;
import dev.quoin.consensus.raft.peer.PeerCodec;
import dev.quoin.consensus.raft.runtime.snapshot.SnapshotSpool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the member to its peers: encodes and sends outgoing messages, and decodes incoming ones for the raft thread.
 * Thread-safe.
 */
final class PeerLinks implements PeerHandler {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLinks.class);

    private final long ownId;
    private final PeerTransport transport;
    private final Consumer<Received> messages;
    private final LongConsumer unreachable;
    private final LongConsumer exited;
    private final SnapshotInbox snapshots;
    private final LongFunction<UnaryOperator<Entry>> entriesForEtcd;
    private final AtomicLong numbers;
    private final Set<Long> warnedPeers = ConcurrentHashMap.newKeySet();

    /** Receives snapshots. Called by any thread. */
    interface SnapshotInbox {
        /** Begins to receive the snapshot that a message announces. */
        SnapshotReceiver receive(InstallSnapshot message, byte[] encoded) throws IOException;
    }

    /** A received message, with the fields of {@link PeerCodec.Numbered} and its size on the wire. */
    record Received(PeerMessage message, long number, boolean acceptsBound, boolean acceptsRepeats, int bytes) {}

    /**
     * Creates the links.
     *
     * @param messages receives messages from peers; called by any thread
     * @param unreachable receives the ID of an unreachable peer; called by any thread
     * @param exited receives the ID of a peer whose process seems to have exited; called by any thread
     * @param entriesForEtcd given the ID of an etcd member, returns the function that converts entries for that member
     * @param firstNumber the starting value for the numbers of forwarded proposals. It is random, so that numbers do
     *     not collide with those of other members or with those used before a restart
     */
    PeerLinks(
            long ownId,
            PeerTransport transport,
            Consumer<Received> messages,
            LongConsumer unreachable,
            LongConsumer exited,
            SnapshotInbox snapshots,
            LongFunction<UnaryOperator<Entry>> entriesForEtcd,
            long firstNumber) {
        this.entriesForEtcd = entriesForEtcd;
        this.numbers = new AtomicLong(firstNumber);
        this.ownId = ownId;
        this.transport = transport;
        this.messages = messages;
        this.unreachable = unreachable;
        this.exited = exited;
        this.snapshots = snapshots;
    }

    /** Sends a message. Returns false if it was definitely dropped. */
    boolean send(PeerMessage message) {
        return send(message, nextNumber());
    }

    /** Sends a message with a proposal number from {@link #nextNumber}. */
    boolean send(PeerMessage message, long number) {
        MessageType type = message.type();
        Lane lane = type == MessageType.APPEND || type == MessageType.PROPOSE ? Lane.BULK : Lane.URGENT;
        if (transport.language(message.to()) == PeerLanguage.ETCD) {
            if (message instanceof Propose proposal && proposal.boundTerm() != 0) {
                // The leader has restarted as an etcd member, which would ignore the binding.
                return false;
            }
            List<byte[]> encoded = EtcdCodec.encode(message, entriesForEtcd.apply(message.to()), Entry.NO_DATA);
            return transport.send(message.to(), lane, PeerLanguage.ETCD, encoded);
        }
        return transport.send(message.to(), lane, PeerCodec.encode(message, number));
    }

    long activeNanos(long member) {
        return transport.activeNanos(member);
    }

    long nextNumber() {
        return numbers.getAndIncrement();
    }

    @Override
    public void received(long from, byte[] bytes) {
        received(from, PeerLanguage.OWN, bytes);
    }

    @Override
    public void received(long from, PeerLanguage language, byte[] bytes) {
        received(from, language, ByteBuffer.wrap(bytes));
    }

    @Override
    public void received(long from, ByteBuffer bytes) {
        if (bytes.hasArray()) {
            received(from, PeerLanguage.OWN, bytes);
        } else {
            PeerHandler.super.received(from, bytes);
        }
    }

    private void received(long from, PeerLanguage language, ByteBuffer bytes) {
        PeerCodec.Numbered numbered;
        try {
            numbered = decode(language, bytes);
        } catch (IllegalArgumentException e) {
            warnOnce(from, String.valueOf(e.getMessage()));
            return;
        }
        PeerMessage message = numbered.message();
        if (message.to() != ownId || message instanceof InstallSnapshot) {
            warnOnce(from, "misaddressed or unexpected message of type " + message.type());
            return;
        }
        warnedPeers.remove(from);
        messages.accept(new Received(
                message, numbered.number(), numbered.acceptsBound(), numbered.acceptsRepeats(), bytes.remaining()));
    }

    /**
     * Decodes a message. A proposal from etcd has no proposal number for detecting duplicates, so this method assigns a
     * fresh number. That is safe because etcd's connections do not duplicate messages. For a message from etcd, the
     * buffer must wrap a whole array.
     */
    @SuppressWarnings("ByteBufferBackingArray") // An etcd message always wraps a whole array.
    private PeerCodec.Numbered decode(PeerLanguage language, ByteBuffer bytes) {
        return language == PeerLanguage.ETCD
                ? new PeerCodec.Numbered(EtcdCodec.decode(bytes.array()), nextNumber(), false, false)
                : PeerCodec.decode(bytes);
    }

    @Override
    public void unreachable(long memberId) {
        unreachable.accept(memberId);
    }

    @Override
    public void exited(long memberId) {
        exited.accept(memberId);
    }

    @Override
    public void removed() {
        // Nothing to do here: the code that runs the member decides how to react to its removal.
    }

    @Override
    public SnapshotReceiver snapshot(long from, byte[] bytes) throws IOException {
        return snapshot(from, PeerLanguage.OWN, bytes);
    }

    @Override
    public SnapshotReceiver snapshot(long from, PeerLanguage language, byte[] bytes) throws IOException {
        try {
            if (decode(language, ByteBuffer.wrap(bytes)).message() instanceof InstallSnapshot message
                    && message.to() == ownId) {
                LOG.info(
                        "receiving snapshot at index {} from {}",
                        message.snapshot().index(),
                        Long.toHexString(from));
                // The message is stored until the snapshot is installed. Always store it in Quoin's own format, even if
                // it came from etcd.
                boolean isOwn = language == PeerLanguage.OWN;
                return snapshots.receive(message, isOwn ? bytes : SnapshotSpool.join(PeerCodec.encode(message, 0)));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        throw new IOException("the snapshot is not addressed to this member");
    }

    @Override
    public void called(String method, byte[] request, Completion<byte[]> response) {
        response.failed(new ClusterException(
                ClusterException.Reason.REJECTED, "the consensus engine does not serve this peer RPC: " + method));
    }

    /** Logs a warning, once per peer until that peer sends a valid message again. */
    private void warnOnce(long from, String problem) {
        if (warnedPeers.add(from)) {
            LOG.warn("ignoring messages from {}: {}", Long.toHexString(from), problem);
        }
    }
}
