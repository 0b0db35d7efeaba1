package dev.quoin.net.protocol;

import dev.quoin.net.loop.EventLoops;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.List;

/**
 * A protocol as served on one port. Several protocols share the port: the listener offers the first bytes of each
 * connection to them in order, and hands the connection to the first one that recognizes the bytes.
 */
public interface ConnectionProtocol extends AutoCloseable {
    /**
     * Returns the human-readable name of the protocol, such as {@code gRPC over HTTP/2}. It appears in the error
     * message "this port speaks ...".
     */
    String title();

    /** Returns the ALPN names by which TLS clients request this protocol, such as {@code h2}. */
    List<String> applicationProtocols();

    /** Called once, before the first connection. */
    default void start(EventLoops loops) {}

    /**
     * Determines whether a connection uses this protocol. Called on the connection's event loop. If the result is
     * {@link Detection#MORE}, this method is called again when more bytes arrive. Must not block, must not move the
     * buffer's indexes, and must decide within 256 bytes.
     *
     * @param first all bytes received so far (at least one), decrypted if the connection uses TLS
     */
    Detection detect(ByteBuf first);

    /**
     * Takes over a connection by adding handlers at the end of the channel's pipeline. Called on the connection's event
     * loop. The handlers then receive any bytes that this method leaves unread in {@code first}, followed by all later
     * input.
     */
    void install(Connection connection, ByteBuf first);

    /** Closes a connection gracefully, after its active requests finish. Called on the connection's event loop. */
    void drain(Channel channel);

    /** Releases the protocol's resources. All of its connections have already closed. */
    @Override
    default void close() {}
}
