package dev.quoin.transport.grpc;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransportContext;
import dev.quoin.api.peer.PeerTransportProvider;
import dev.quoin.net.client.NetOptions;
import dev.quoin.net.client.UsesNetOptions;
import dev.quoin.transport.grpc.peer.GrpcPeerTransport;
import dev.quoin.transport.grpc.peer.stream.PeerSettings;

/** Provides the {@code grpc} peer transport. */
public class GrpcPeerTransportProvider implements PeerTransportProvider, UsesNetOptions {
    private final boolean nativeTls;

    /** Creates a provider whose transports use the native TLS library if it is available. */
    public GrpcPeerTransportProvider() {
        this(true);
    }

    private GrpcPeerTransportProvider(boolean nativeTls) {
        this.nativeTls = nativeTls;
    }

    @Override
    public PeerTransportProvider with(NetOptions options) {
        return new GrpcPeerTransportProvider(options.nativeTls());
    }

    @Override
    public String name() {
        return "grpc";
    }

    @Override
    public String description() {
        return "gRPC streams between members, with or without TLS";
    }

    @Override
    public ConfigSpec configSpec() {
        return PeerSettings.spec();
    }

    @Override
    public PeerTransport open(ConfigValues config, PeerTransportContext context) {
        return new GrpcPeerTransport(context, PeerSettings.of(config), nativeTls);
    }
}
