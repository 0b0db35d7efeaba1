package dev.quoin.transport.grpc.http2;

import io.netty.channel.Channel;
import java.util.concurrent.TimeUnit;

/**
 * Closes an abusive connection after a delay. The client has already received the error, and its input is no longer
 * read. The delay keeps the client from reconnecting immediately and causing the same load again.
 */
final class DelayedClose {
    private static final long SECONDS = 1;

    private DelayedClose() {}

    /** Stops reading, and closes the channel after 1 second. Called on the channel's event loop. */
    static void closeLater(Channel channel) {
        channel.config().setAutoRead(false);
        channel.eventLoop().schedule(() -> channel.close(), SECONDS, TimeUnit.SECONDS);
    }
}
