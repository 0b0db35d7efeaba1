package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.net.protocol.Connection;
import dev.quoin.net.protocol.ConnectionProtocol;
import dev.quoin.net.protocol.Detection;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The protocol for inbound Raft connections from etcd members. These connections use HTTP/1.1 with paths under
 * {@code /raft}. etcd members send their other requests on separate connections, which the general HTTP protocol
 * serves. The general HTTP protocol would also match Raft connections, so {@code EtcdProtocol} must come before it in
 * the detection order.
 */
public final class EtcdProtocol implements ConnectionProtocol {
    private static final List<String> BEGINNINGS = List.of("GET /raft", "POST /raft");
    private static final int MAX_HEAD = 16 << 10;
    private static final int MAX_CHUNK = 128 << 10;
    private static final int IDLE_MINUTES = 5;

    private final EtcdReception reception;

    public EtcdProtocol(EtcdReception reception) {
        this.reception = reception;
    }

    @Override
    public String title() {
        return "the etcd peer protocol over HTTP/1.1";
    }

    @Override
    public List<String> applicationProtocols() {
        return List.of("http/1.1");
    }

    @Override
    public Detection detect(ByteBuf first) {
        Detection best = Detection.NO;
        for (String beginning : BEGINNINGS) {
            int length = Math.min(beginning.length(), first.readableBytes());
            if (beginsWith(first, beginning, length)) {
                if (length == beginning.length()) {
                    return Detection.YES;
                }
                best = Detection.MORE;
            }
        }
        return best;
    }

    private static boolean beginsWith(ByteBuf first, String beginning, int length) {
        for (int i = 0; i < length; i++) {
            if (first.getByte(first.readerIndex() + i) != beginning.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void install(Connection connection, ByteBuf first) {
        HttpDecoderConfig limits = new HttpDecoderConfig()
                .setMaxInitialLineLength(MAX_HEAD)
                .setMaxHeaderSize(MAX_HEAD)
                .setMaxChunkSize(MAX_CHUNK);
        connection
                .channel()
                .pipeline()
                .addLast(
                        new ReadTimeoutHandler(IDLE_MINUTES, TimeUnit.MINUTES),
                        new HttpServerCodec(limits),
                        new EtcdRequests(connection, reception));
    }

    @Override
    public void drain(Channel channel) {
        channel.close();
    }
}
