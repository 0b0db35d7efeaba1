package dev.quoin.server.peer;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransportContext;
import dev.quoin.api.peer.PeerTransportProvider;

/** The peer transport for a single-member cluster. It neither listens nor connects. */
public final class NoPeersProvider implements PeerTransportProvider {
    /** For the service loader. */
    public NoPeersProvider() {}

    @Override
    public String name() {
        return "none";
    }

    @Override
    public String description() {
        return "For a single member: no peer URL, no connections to others.";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.none();
    }

    @Override
    public PeerTransport open(ConfigValues config, PeerTransportContext context) {
        return new NoPeers();
    }
}
