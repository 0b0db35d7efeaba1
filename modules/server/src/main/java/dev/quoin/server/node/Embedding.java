package dev.quoin.server.node;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.transport.ApiHandler;

/**
 * Hooks for a program that embeds a node. The program can wrap the node's threads, files and connections, and is
 * notified of fatal errors. The wrapping methods are called once per node, before it starts.
 */
public interface Embedding {
    /** Returns the host that the core, the engine and authentication get. */
    Host host(Host own);

    /** Returns the files that the node and its consensus log get. Storage backends have files of their own. */
    Disk disk(Disk own);

    /** Returns the links to other members that the core and the engine get. */
    PeerTransport peers(PeerTransport own);

    /** Returns the methods that clients get. */
    ApiHandler api(ApiHandler own);

    /**
     * Called on a fatal error such as a failed sync, after which the node's acknowledgments cannot be trusted. The
     * program must call {@link EmbeddedNode#abort} on a different thread.
     */
    void failed();
}
