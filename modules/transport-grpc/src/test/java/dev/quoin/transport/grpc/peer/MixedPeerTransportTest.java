package dev.quoin.transport.grpc.peer;

import dev.quoin.api.peer.PeerTransportProvider;
import dev.quoin.testkit.peer.PeerTransportConformance;

/**
 * Runs the conformance tests with only some members configured for plain framing. If either member of a pair requires
 * HTTP/2, their connections stay on HTTP/2.
 */
class MixedPeerTransportTest extends PeerTransportConformance {
    @Override
    protected PeerTransportProvider provider() {
        return new FramingProvider(member -> member % 2 == 0);
    }
}
