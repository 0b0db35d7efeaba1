package dev.quoin.transport.grpc.peer;

import dev.quoin.api.peer.PeerTransportProvider;
import dev.quoin.testkit.peer.PeerTransportConformance;

/** Runs the conformance tests with mixed framing: if either member of a pair requires HTTP/2, both keep it. */
class MixedPeerTransportTest extends PeerTransportConformance {
    @Override
    protected PeerTransportProvider provider() {
        return new FramingProvider(member -> member % 2 == 0);
    }
}
