package dev.quoin.net.client;

import dev.quoin.net.protocol.ConnectionProtocol;

/**
 * A transport that lets other protocols share its ports. Peer transports that listen through this module implement this
 * interface.
 */
public interface SharesPort {
    /**
     * Adds a protocol to the transport's ports. Protocol detection tries the transport's own protocol first, and then
     * the added protocol. The transport takes ownership of the added protocol. May only be called before {@code start}.
     */
    void share(ConnectionProtocol guest);
}
