package dev.quoin.server.node;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.server.host.ThreadHost;

/** The embedding of a standalone node, whose failure ends the process. */
final class OwnProcess implements Embedding {
    @Override
    public Host host(Host own) {
        return own;
    }

    @Override
    public Disk disk(Disk own) {
        return own;
    }

    @Override
    public PeerTransport peers(PeerTransport own) {
        return own;
    }

    @Override
    public ApiHandler api(ApiHandler own) {
        return own;
    }

    /** Halts without running shutdown hooks, because further writes would be unsafe. */
    @Override
    public void failed() {
        Runtime.getRuntime().halt(ThreadHost.FATAL_EXIT_CODE);
    }
}
