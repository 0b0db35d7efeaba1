package dev.quoin.transport.grpc.peer;

import dev.quoin.api.peer.PeerTransportProvider;
import dev.quoin.testkit.peer.PeerTransportConformance;

/** Runs the conformance tests with members that keep HTTP/2 framing, as older versions do. */
class Http2PeerTransportTest extends PeerTransportConformance {
    @Override
    protected PeerTransportProvider provider() {
        return new FramingProvider(member -> true);
    }
}
