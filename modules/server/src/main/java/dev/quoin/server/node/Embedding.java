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
    /**
     * Returns a host, which may wrap the node's own host. The core, the consensus engine and the authenticators use the
     * returned host.
     */
    Host host(Host own);

    /**
     * Returns a disk, which may wrap the node's own disk. The node and its consensus log use the returned disk. Storage
     * backends bypass it and access their files directly.
     */
    Disk disk(Disk own);

    /**
     * Returns a peer transport, which may wrap the node's own transport. The core and the consensus engine use the
     * returned transport.
     */
    PeerTransport peers(PeerTransport own);

    /** Returns the API handler that serves client calls. It may wrap the node's own handler. */
    ApiHandler api(ApiHandler own);

    /**
     * Called on a fatal error such as a failed sync, after which the node's acknowledgments cannot be trusted. The
     * program must call {@link EmbeddedNode#abort} on a different thread.
     */
    void failed();
}
