package dev.quoin.core.peer;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.api.peer.PeerRequest;
import dev.quoin.api.peer.PeerResponse;
import dev.quoin.api.peer.PeerTransport;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.ReadableByteChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Shares the peer transport between the consensus engine and the core. The engine receives the consensus messages, and
 * the core receives the RPCs that it has registered. Thread-safe.
 */
public final class PeerHub implements PeerTransport {
    private final PeerTransport transport;
    private final Map<String, Question> questions = new ConcurrentHashMap<>();
    private final EarlyMembers early = new EarlyMembers();
    private final EitherLanguage etcds = new EitherLanguage();
    private volatile Lives lives = Lives.NONE;
    private volatile Runnable removed = () -> {};

    /** Wraps a transport that has not been started. */
    public PeerHub(PeerTransport transport) {
        this.transport = transport;
    }

    /** Handles one peer RPC. Called by the transport's threads; must not block. */
    @FunctionalInterface
    public interface Question {
        /** Responds exactly once, now or later. */
        void asked(byte[] request, Completion<byte[]> answer);
    }

    /** Registers the handler of an RPC. */
    public void answer(String method, Question question) {
        questions.put(method, question);
    }

    /** Calls the local handler of an RPC. */
    void askHere(String method, byte[] request, Completion<byte[]> answer) {
        Question question = questions.get(method);
        if (question == null) {
            answer.failed(new ClusterException(Reason.STOPPED, "the member is starting"));
            return;
        }
        try {
            question.asked(request, answer);
        } catch (RuntimeException e) {
            answer.failed(new ClusterException(Reason.REJECTED, method + ": " + e.getMessage(), e));
        }
    }

    /** Enables directory ID checks: outgoing messages carry the IDs, and incoming ones with wrong IDs are dropped. */
    public void guard(Lives known) {
        lives = known;
    }

    /** Sets the task to run when a peer reports that this member was removed from the cluster. */
    public void whenRemoved(Runnable task) {
        removed = task;
    }

    @Override
    public void start(PeerHandler engine) {
        transport.start(new Shared(engine));
    }

    @Override
    public void setPeer(long memberId, List<URI> urls) {
        transport.setPeer(memberId, urls);
    }

    @Override
    public void removePeer(long memberId) {
        transport.removePeer(memberId);
    }

    @Override
    public boolean send(long memberId, Lane lane, List<byte[]> message) {
        if (early.includes(memberId)) {
            return transport.send(memberId, lane, EarlyMembers.toSend(message));
        }
        List<byte[]> parts = new ArrayList<>(message.size() + 1);
        parts.add(lives.stamp(memberId));
        parts.addAll(message);
        return transport.send(memberId, lane, parts);
    }

    @Override
    public PeerLanguage language(long memberId) {
        return transport.language(memberId);
    }

    /** Sends a message. Messages to etcd members get no directory IDs and no early-format conversion. */
    @Override
    public boolean send(long memberId, Lane lane, PeerLanguage language, List<byte[]> message) {
        return language == PeerLanguage.OWN
                ? send(memberId, lane, message)
                : transport.send(memberId, lane, language, message);
    }

    @Override
    public long activeNanos(long memberId) {
        return transport.activeNanos(memberId);
    }

    @Override
    public void sendSnapshot(long memberId, byte[] message, ReadableByteChannel source, Completion<Void> done) {
        byte[] sent = early.includes(memberId) ? message : lives.stamped(memberId, message);
        transport.sendSnapshot(memberId, sent, source, done);
    }

    @Override
    public void sendSnapshot(
            long memberId, PeerLanguage language, byte[] message, ReadableByteChannel source, Completion<Void> done) {
        if (language == PeerLanguage.OWN) {
            sendSnapshot(memberId, message, source, done);
        } else {
            transport.sendSnapshot(memberId, language, message, source, done);
        }
    }

    /** Sends an RPC, using etcd's protocol if the peer runs etcd. */
    @Override
    public void call(URI peer, String method, byte[] request, Completion<byte[]> done) {
        etcds.ask(transport, peer, method, request, done);
    }

    @Override
    public void request(URI peer, PeerRequest request, Completion<PeerResponse> done) {
        transport.request(peer, request, done);
    }

    @Override
    public void close() {
        transport.close();
    }

    private final class Shared implements PeerHandler {
        private final PeerHandler engine;

        Shared(PeerHandler engine) {
            this.engine = engine;
        }

        @Override
        public void received(long from, byte[] message) {
            if (EarlyMembers.isEarly(from, message)) {
                if (lives.admitsWithoutLife(from)) {
                    engine.received(from, early.received(from, message));
                }
            } else if (lives.admits(from, message)) {
                engine.received(from, Lives.behindStamp(message));
            }
        }

        @Override
        public void received(long from, PeerLanguage language, byte[] message) {
            if (language == PeerLanguage.OWN) {
                received(from, message);
            } else {
                engine.received(from, language, message);
            }
        }

        /** Returns the engine's part of a snapshot message, or null if the message is rejected. */
        private byte @Nullable [] admitted(long from, byte[] message) {
            if (EarlyMembers.isEarly(from, message)) {
                return lives.admitsWithoutLife(from) ? early.received(from, message) : null;
            }
            return lives.admits(from, message) ? Lives.withoutStamp(message) : null;
        }

        @Override
        public void unreachable(long memberId) {
            early.forget(memberId);
            engine.unreachable(memberId);
        }

        @Override
        public void removed() {
            engine.removed();
            removed.run();
        }

        @Override
        public SnapshotReceiver snapshot(long from, byte[] message) throws IOException {
            byte[] engines = admitted(from, message);
            if (engines == null) {
                throw new IOException(
                        "rejecting snapshot from member " + Long.toHexString(from) + ": directory ID mismatch");
            }
            return engine.snapshot(from, engines);
        }

        @Override
        public SnapshotReceiver snapshot(long from, PeerLanguage language, byte[] message) throws IOException {
            return language == PeerLanguage.OWN ? snapshot(from, message) : engine.snapshot(from, language, message);
        }

        @Override
        public void called(String method, byte[] request, Completion<byte[]> answer) {
            if (questions.containsKey(method)) {
                askHere(method, request, answer);
            } else {
                engine.called(method, request, answer);
            }
        }
    }
}
