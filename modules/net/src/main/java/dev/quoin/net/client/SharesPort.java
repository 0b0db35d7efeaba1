package dev.quoin.net.client;

import dev.quoin.net.protocol.ConnectionProtocol;

/** A transport whose ports other protocols may share. Peer transports that listen through this module implement it. */
public interface SharesPort {
    /**
     * Adds a protocol to the transport's ports, after the transport's own in detection order. The transport takes
     * ownership of it. May only be called before {@code start}.
     */
    void share(ConnectionProtocol guest);
}
