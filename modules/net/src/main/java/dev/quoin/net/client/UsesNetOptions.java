package dev.quoin.net.client;

import dev.quoin.api.peer.PeerTransportProvider;

/** A peer transport provider that follows the member's {@code --net-} flags where they apply to peers. */
public interface UsesNetOptions {
    /** Returns a provider of the same class, whose transports use the options. */
    PeerTransportProvider with(NetOptions options);
}
