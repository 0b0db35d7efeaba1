package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.host.Meters;
import dev.quoin.transport.grpc.peer.plain.Marker;
import dev.quoin.transport.grpc.peer.plain.PlainEnd;
import dev.quoin.transport.grpc.peer.stream.ReversePreface;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a link after the switch to plain framing. The link opens once the peer has responded in plain
 * framing too.
 */
final class PlainLane extends PlainEnd {
    private final PeerLink link;
    private final PeerLink.Connection connection;
    private final Meters.@Nullable Histogram roundTrips;
    private @Nullable ChannelHandlerContext context;
    private boolean open;
    private boolean pingPending;
    private long pingSentAt;

    /**
     * Creates the handler for a link.
     *
     * @param roundTrips records ping round-trip times, or null
     */
    PlainLane(PeerLink link, PeerLink.Connection connection, Duration idle, Meters.@Nullable Histogram roundTrips) {
        super(ReversePreface.REQUEST_BYTES, idle);
        this.link = link;
        this.connection = connection;
        this.roundTrips = roundTrips;
    }

    @Override
    protected void begun(ChannelHandlerContext begun) {
        context = begun;
        begun.write(Marker.bytes());
    }

    /**
     * Sends a ping unless one is outstanding. Ping acknowledgments are the only regular inbound traffic on this
     * connection.
     */
    @Override
    protected void tick(ChannelHandlerContext lane) {
        if (!pingPending) {
            pingPending = true;
            pingSentAt = System.nanoTime();
            lane.writeAndFlush(empty(lane, PING));
        }
    }

    @Override
    public void signal(int flag) throws IOException {
        if (flag != PING_ACK || !pingPending || context == null) {
            throw new IOException("unexpected ping acknowledgment");
        }
        pingPending = false;
        if (roundTrips != null) {
            roundTrips.observeNanos(System.nanoTime() - pingSentAt);
        }
        if (!open) {
            open = true;
            link.opened(connection, context.channel());
        }
    }

    @Override
    public void message(byte[] message) {
        link.received(connection, message);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext lane) {
        if (open && lane.channel().isWritable()) {
            link.writable();
        }
        lane.fireChannelWritabilityChanged();
    }

    @Override
    protected void lost(String why) {
        if (open) {
            link.failed(connection, why);
        } else {
            link.stayWithHttp2();
            link.failed(connection, "peer agreed to plain framing but did not switch: " + why);
        }
    }
}
