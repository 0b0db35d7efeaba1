package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.host.Meters;
import dev.quoin.transport.grpc.peer.plain.Marker;
import dev.quoin.transport.grpc.peer.plain.PlainEnd;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a link after the switch to plain framing. The link opens once the peer has responded in plain
 * framing too.
 */
final class PlainLane extends PlainEnd {
    private final PeerLink link;
    private final URI url;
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
    PlainLane(PeerLink link, URI url, Duration idle, Meters.@Nullable Histogram roundTrips) {
        super(0, idle);
        this.link = link;
        this.url = url;
        this.roundTrips = roundTrips;
    }

    @Override
    protected void begun(ChannelHandlerContext begun) {
        context = begun;
        begun.write(Marker.bytes());
    }

    /** Sends a ping unless one is outstanding. Ping acknowledgments are the only inbound traffic on this connection. */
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
            link.opened(url, context.channel());
        }
    }

    @Override
    public void message(byte[] message) {
        // The peer sends no messages in this direction.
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
            link.failed(url, why);
        } else {
            link.stayWithHttp2();
            link.failed(url, "peer agreed to plain framing but did not switch: " + why);
        }
    }
}
