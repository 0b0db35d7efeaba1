package dev.quoin.transport.grpc.peer.accept;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.transport.grpc.peer.stream.Grpc;
import dev.quoin.transport.grpc.peer.stream.Grpc.Ending;
import dev.quoin.transport.grpc.peer.stream.Hello;
import dev.quoin.transport.grpc.peer.stream.PeerMetrics;
import dev.quoin.transport.grpc.peer.stream.PeerSettings;
import dev.quoin.transport.grpc.peer.stream.ReverseConnections;
import dev.quoin.transport.grpc.peer.stream.SnapshotIntake;
import io.netty.channel.Channel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects inbound peer streams to the handler. */
public final class Reception {
    private final PeerHandler handler;
    private final PeerGate gate;
    private final Inlets inlets;
    private final IncomingSnapshots snapshots;
    private final HandshakeListener handshakes;
    private final ReverseConnections reverse;
    private final PeerSettings settings;
    private final int maxMessageBytes;

    /** Notified of every member that opens a message stream. */
    public interface HandshakeListener {
        void onHandshake(long member, List<URI> urls);
    }

    public Reception(
            PeerHandler handler,
            PeerGate gate,
            HandshakeListener handshakes,
            PeerSettings settings,
            int maxMessageBytes,
            PeerMetrics metrics,
            SnapshotIntake intake,
            ReverseConnections reverse) {
        this.reverse = reverse;
        this.settings = settings;
        this.handler = handler;
        this.gate = gate;
        this.handshakes = handshakes;
        this.inlets = new Inlets(handler, metrics);
        this.snapshots = new IncomingSnapshots(handler, intake);
        this.maxMessageBytes = maxMessageBytes;
    }

    PeerHandler handler() {
        return handler;
    }

    PeerGate gate() {
        return gate;
    }

    int maxMessageBytes() {
        return maxMessageBytes;
    }

    PeerSettings settings() {
        return settings;
    }

    /** Returns true if a member has an open message stream to this member. */
    public boolean hasInlet(long member) {
        return inlets.isOpen(member);
    }

    public void closeInlets(long member) {
        inlets.close(member);
    }

    /** Returns the handler for a path, or null if the path is unknown. */
    AcceptedStream.@Nullable Purpose purpose(String path, Hello hello, Channel stream) throws IOException {
        if (path.equals(Grpc.MESSAGES)) {
            return messages(hello, stream);
        }
        if (path.equals(Grpc.SNAPSHOT)) {
            return snapshots.begin(hello.from(), stream);
        }
        return path.startsWith(Grpc.CALL) ? new PeerRpc(path.substring(Grpc.CALL.length()), stream) : null;
    }

    /** Returns true if admitting this stream switches the whole connection from HTTP/2 to plain framing. */
    boolean leavesHttp2(Hello hello) {
        return hello.plain() && hello.lane() != null && settings.plain();
    }

    private AcceptedStream.Purpose messages(Hello hello, Channel stream) throws IOException {
        if (hello.lane() == null) {
            throw new IOException("invalid peer handshake: no lane");
        }
        Channel whole = leavesHttp2(hello) ? stream.parent() : stream;
        Inlets.Inlet inlet = inlets.open(hello.from(), hello.lane(), whole);
        handshakes.onHandshake(hello.from(), hello.urls());
        return new AcceptedStream.Purpose() {
            @Override
            public void ready() {
                if (hello.dialBack() && hello.lane() == Lane.URGENT && settings.dialBack()) {
                    reverse.offered(hello.from(), whole);
                }
            }

            @Override
            public void message(byte[] message) {
                inlet.received(message);
            }

            @Override
            public void finished() {
                inlet.closed();
                AcceptedStream.finish(stream, Ending.OK, true);
            }

            @Override
            public void broken() {
                inlet.closed();
            }
        };
    }

    /** An inbound peer RPC: one request and one response. */
    private final class PeerRpc implements AcceptedStream.Purpose {
        private final String method;
        private final Channel stream;
        private boolean asked;

        PeerRpc(String method, Channel stream) {
            this.method = method;
            this.stream = stream;
        }

        @Override
        public void message(byte[] request) {
            if (asked) {
                return;
            }
            asked = true;
            handler.called(method, request, new Completion<>() {
                @Override
                public void done(byte[] response) {
                    stream.write(new DefaultHttp2DataFrame(Grpc.frame(stream.alloc(), response)));
                    AcceptedStream.finish(stream, Ending.OK, true);
                }

                @Override
                public void failed(ClusterException cause) {
                    AcceptedStream.finish(
                            stream,
                            new Ending(
                                    Ending.FAILED_PRECONDITION,
                                    String.valueOf(cause.getMessage()),
                                    cause.reason().name()),
                            true);
                }
            });
        }

        @Override
        public void finished() {
            if (!asked) {
                AcceptedStream.finish(stream, new Ending(Ending.INTERNAL, "peer RPC has no request message", ""), true);
            }
        }

        @Override
        public void broken() {
            // The caller no longer needs the response.
        }
    }
}
