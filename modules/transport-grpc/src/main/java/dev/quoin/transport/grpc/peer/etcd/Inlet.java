package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.net.tls.TlsFailure;
import dev.quoin.transport.grpc.peer.dial.Dialler;
import dev.quoin.transport.grpc.peer.dial.LinkContext;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.ReadTimeoutException;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One of the two inbound streams from an etcd member. The local member dials the stream and reads it. When an attempt
 * ends, the reason is reported to the {@link Owner}, which decides whether to retry. Owned by one event loop.
 */
final class Inlet {
    private static final String MESSAGES = "/raft/stream/message/";
    private static final String APPENDS = "/raft/stream/msgapp/";
    /** The read timeout. The peer sends three link heartbeats in this time. */
    private static final int SILENCE_SECONDS = 5;

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int GONE = 410;

    private final LinkContext shared;
    private final boolean appends;
    private final long member;
    private final EventLoop loop;
    private final Owner owner;
    private @Nullable Channel channel;
    private boolean dialling;
    private volatile boolean open;

    /** Receives the events of a connection attempt. */
    interface Owner {
        void opened();

        void received(byte[] message);

        /** Called when the peer reports that this member was removed from the cluster. */
        void removed();

        /** Called if the stream ended or could not be opened. The owner is responsible for retrying. */
        void ended(Inlet inlet, String why);
    }

    Inlet(LinkContext shared, boolean appends, long member, EventLoop loop, Owner owner) {
        this.shared = shared;
        this.appends = appends;
        this.member = member;
        this.loop = loop;
        this.owner = owner;
    }

    boolean isOpen() {
        return open;
    }

    /** Dials the stream, unless an attempt is in progress. May be called on any thread. */
    void dial(URI url) {
        loop.execute(() -> {
            if (dialling || channel != null) {
                return;
            }
            dialling = true;
            Future<Channel> dialled = shared.dialler().dial(url, loop, EtcdClient.HTTP, this::prepare);
            dialled.addListener(result -> {
                dialling = false;
                if (result.isSuccess()) {
                    sendRequest(dialled.getNow(), url);
                } else {
                    owner.ended(this, TlsFailure.text(result.cause()));
                }
            });
        });
    }

    private void sendRequest(Channel dialled, URI url) {
        channel = dialled;
        dialled.writeAndFlush(request(url)).addListener(written -> {
            if (!written.isSuccess()) {
                end(dialled, TlsFailure.text(written.cause()));
                dialled.close();
            }
        });
    }

    private void prepare(Channel dialled) {
        dialled.pipeline()
                .addLast(
                        new ReadTimeoutHandler(SILENCE_SECONDS, TimeUnit.SECONDS),
                        new HttpClientCodec(),
                        new Body(),
                        new StreamMessages(appends, member, shared.identity().memberId(), shared.maxMessageBytes()),
                        new Tail());
    }

    private FullHttpRequest request(URI url) {
        String path = (appends ? APPENDS : MESSAGES)
                + EtcdGreeting.hex(shared.identity().memberId());
        FullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, path);
        EtcdGreeting.addRequestHeaders(request.headers(), shared.identity(), shared.ownUrls());
        request.headers().set(HttpHeaderNames.HOST, Dialler.authority(url));
        request.headers().set(EtcdGreeting.TO, EtcdGreeting.hex(member));
        return request;
    }

    void close() {
        loop.execute(() -> {
            if (channel != null) {
                channel.close();
            }
        });
    }

    private void end(Channel ended, String why) {
        if (channel == ended) {
            channel = null;
            open = false;
            owner.ended(this, why);
        }
    }

    /** Checks the response headers and passes on the body. */
    private final class Body extends ChannelInboundHandlerAdapter {
        private static final int MAX_REASON = 200;

        private String refusal = "";

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpResponse head) {
                refusal = refusal(head);
                if (refusal.isEmpty()) {
                    open = true;
                    owner.opened();
                }
            }
            if (message instanceof HttpContent content) {
                take(context, content.content());
            }
            boolean last = message instanceof LastHttpContent;
            ReferenceCountUtil.release(message);
            if (last) {
                end(context.channel(), refusal.isEmpty() ? "the other member ended the stream" : refusal);
                context.close();
            }
        }

        private void take(ChannelHandlerContext context, ByteBuf bytes) {
            if (!refusal.isEmpty()) {
                int length = Math.clamp(MAX_REASON - refusal.length(), 0, bytes.readableBytes());
                refusal += bytes.toString(bytes.readerIndex(), length, StandardCharsets.US_ASCII)
                        .strip();
            } else if (bytes.isReadable()) {
                context.fireChannelRead(bytes.retain());
            }
        }

        private String refusal(HttpResponse head) {
            int status = head.status().code();
            String version = head.headers().get(EtcdGreeting.VERSION);
            if (status == GONE) {
                owner.removed();
                return "this member has been permanently removed from the cluster";
            }
            if (status == NOT_FOUND && version != null) {
                return "the etcd peer does not know this member yet";
            }
            if (status != OK) {
                return "refused: " + head.status() + " ";
            }
            return EtcdGreeting.isKnown(version)
                    ? ""
                    : "peer runs etcd version " + version + ", with which this version of Quoin cannot share a cluster";
        }
    }

    /** Delivers decoded messages to the owner. */
    private final class Tail extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            owner.received((byte[]) message);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(context.channel(), "the connection was lost");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            String why = cause instanceof ReadTimeoutException ? "read timed out" : TlsFailure.text(cause);
            end(context.channel(), why);
            context.close();
        }
    }
}
