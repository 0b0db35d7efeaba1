package dev.quoin.transport.grpc.peer;

import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransportContext;
import dev.quoin.transport.grpc.GrpcPeerTransportProvider;
import java.util.Map;
import java.util.function.LongPredicate;

/** Configures some members to stay with HTTP/2. Such a member refuses compression if member 1 has plain framing. */
final class FramingProvider extends GrpcPeerTransportProvider {
    private final LongPredicate http2;

    FramingProvider(LongPredicate http2) {
        this.http2 = http2;
    }

    @Override
    public PeerTransport open(ConfigValues defaults, PeerTransportContext context) {
        boolean stays = http2.test(context.identity().memberId());
        return super.open(
                configSpec()
                        .read(Map.of(
                                "peer-framing",
                                stays ? "http2" : "plain",
                                "peer-compression",
                                stays && !http2.test(1) ? "none" : "zstd")),
                context);
    }
}
