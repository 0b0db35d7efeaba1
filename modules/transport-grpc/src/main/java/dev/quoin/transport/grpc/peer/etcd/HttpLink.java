package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerResponse;
import dev.quoin.net.tls.TlsFailure;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection for sequential HTTP requests. Owned by its event loop. The dialer may try several addresses of a host,
 * and installs this handler on the channel of each attempt. Only the last channel is used.
 */
@Sharable
final class HttpLink extends SimpleChannelInboundHandler<FullHttpResponse> {
    private final Consumer<HttpLink> idle;
    private @Nullable Channel channel;
    private @Nullable Completion<PeerResponse> pending;
    private @Nullable ScheduledFuture<?> timer;

    /**
     * Creates a link that has no channel yet.
     *
     * @param idle receives the link after a response, if it is reusable
     */
    HttpLink(Consumer<HttpLink> idle) {
        this.idle = idle;
    }

    /**
     * Adds this link to a channel.
     *
     * @param maxBytes the maximum response size
     */
    void install(Channel dialled, int maxBytes) {
        channel = dialled;
        dialled.pipeline().addLast(new HttpClientCodec(), new HttpObjectAggregator(maxBytes), this);
    }

    boolean isUsable() {
        return channel != null && channel.isActive() && pending == null;
    }

    void sendRequest(FullHttpRequest request, long nanos, Completion<PeerResponse> done) {
        Channel open = channel;
        if (open == null) {
            request.release();
            done.failed(new ClusterException(Reason.IO, "not connected"));
            return;
        }
        pending = done;
        timer = open.eventLoop().schedule(this::tooLate, nanos, TimeUnit.NANOSECONDS);
        open.writeAndFlush(request).addListener(written -> {
            if (!written.isSuccess()) {
                end(Reason.IO, TlsFailure.text(written.cause()));
            }
        });
    }

    private void tooLate() {
        end(Reason.TIMEOUT, "timed out waiting for a response");
    }

    private void end(Reason reason, String why) {
        Completion<PeerResponse> waiting = over();
        if (channel != null) {
            channel.close();
        }
        if (waiting != null) {
            waiting.failed(new ClusterException(reason, why));
        }
    }

    private @Nullable Completion<PeerResponse> over() {
        Completion<PeerResponse> waiting = pending;
        pending = null;
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
        return waiting;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
        if (response.decoderResult().isFailure()) {
            end(Reason.IO, "the response is truncated or is not HTTP");
            return;
        }
        Map<String, String> headers = new HashMap<>();
        response.headers().forEach(header -> headers.put(header.getKey().toLowerCase(Locale.ROOT), header.getValue()));
        PeerResponse answer =
                new PeerResponse(response.status().code(), headers, ByteBufUtil.getBytes(response.content()));
        Completion<PeerResponse> waiting = over();
        if (HttpUtil.isKeepAlive(response)) {
            idle.accept(this);
        } else {
            context.close();
        }
        if (waiting != null) {
            waiting.done(answer);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end(Reason.IO, "the connection was lost");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        end(Reason.IO, TlsFailure.text(cause));
    }
}
