package dev.quoin.transport.grpc.peer.accept;

import dev.quoin.transport.grpc.peer.plain.Marker;
import dev.quoin.transport.grpc.peer.plain.PlainEnd;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;

/** Receives the messages of a connection that has switched from HTTP/2 to plain framing, and acknowledges its pings. */
final class PlainInlet extends PlainEnd {
    private final AcceptedStream.Purpose purpose;
    private final Marker marker = new Marker();
    private boolean left;
    private boolean pinged;

    PlainInlet(AcceptedStream.Purpose purpose, Reception reception) {
        super(reception.maxMessageBytes(), reception.settings().idleTimeout());
        this.purpose = purpose;
    }

    @Override
    protected void begun(ChannelHandlerContext context) {
        // The dialing member sends first.
    }

    @Override
    protected void tick(ChannelHandlerContext context) {
        // The dialing member sends the pings, which also prove that it is alive.
    }

    @Override
    protected void read(ByteBuf bytes) throws IOException {
        if (!left && marker.found(bytes)) {
            left = true;
            purpose.ready();
        }
        if (left) {
            super.read(bytes);
        }
    }

    @Override
    public void message(byte[] message) {
        purpose.message(message);
    }

    @Override
    public void signal(int flag) throws IOException {
        if (flag != PING) {
            throw new IOException("received a compressed or malformed message");
        }
        pinged = true;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        acknowledgePings(context);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        acknowledgePings(context);
        context.fireChannelWritabilityChanged();
    }

    /**
     * Sends a single acknowledgment for all pings received in one read. Sends nothing while the channel is unwritable.
     */
    private void acknowledgePings(ChannelHandlerContext context) {
        if (pinged && context.channel().isWritable()) {
            pinged = false;
            context.writeAndFlush(empty(context, PING_ACK));
        }
    }

    @Override
    protected void lost(String why) {
        purpose.broken();
    }
}
