package dev.quoin.transport.grpc;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransportContext;
import dev.quoin.testkit.auth.ClearText;
import dev.quoin.testkit.host.SimHost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** Member 1 of cluster c1, without TLS. It records the callbacks that it receives. */
final class TestMember implements AutoCloseable {
    static final int MAX_MESSAGE_BYTES = 1000;

    final RecordingPeerHandler events = new RecordingPeerHandler();
    final SimHost host = SimHost.alone(1);
    final PeerTransport transport;
    final InetSocketAddress address;

    TestMember() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = new InetSocketAddress("127.0.0.1", free.getLocalPort());
        }
        List<URI> urls = List.of(url(address));
        GrpcPeerTransportProvider provider = new GrpcPeerTransportProvider();
        transport = provider.open(
                provider.configSpec().read(Map.of()),
                new PeerTransportContext(
                        host, new MemberIdentity(0xc1, 1), urls, urls, new ClearText(), MAX_MESSAGE_BYTES));
        transport.start(events);
    }

    static URI url(InetSocketAddress address) {
        return URI.create("http://127.0.0.1:" + address.getPort());
    }

    @Override
    public void close() {
        transport.close();
    }
}
