package dev.quoin.transport.grpc.peer.stream;

import dev.quoin.net.tls.TlsFailure;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;

/**
 * One end of a peer stream. Reassembles messages, and reports the end of the stream once. Owned by the connection's
 * event loop.
 */
public abstract class StreamEnd extends ChannelInboundHandlerAdapter {
    private final MessageAssembler assembler;
    private boolean ended;

    /**
     * Creates one end of a stream.
     *
     * @param maxBytes the maximum message size
     */
    protected StreamEnd(int maxBytes) {
        assembler = new MessageAssembler(maxBytes);
    }

    /** Called for initial headers and for trailers. */
    protected abstract void headers(ChannelHandlerContext context, Http2Headers headers) throws IOException;

    /** Called for each complete message. */
    protected abstract void message(ChannelHandlerContext context, byte[] message);

    /** Called when the peer has finished sending. */
    protected abstract void finished(ChannelHandlerContext context);

    /** Called if the stream breaks before it has finished. */
    protected abstract void broken(String why);

    @Override
    public final void channelRead(ChannelHandlerContext context, Object frame) {
        try {
            read(context, frame);
        } catch (IOException e) {
            context.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.PROTOCOL_ERROR));
            end(String.valueOf(e.getMessage()));
            context.close();
        } finally {
            ReferenceCountUtil.release(frame);
        }
    }

    private void read(ChannelHandlerContext context, Object frame) throws IOException {
        if (ended) {
            return;
        }
        if (frame instanceof Http2HeadersFrame headers) {
            headers(context, headers.headers());
            endIf(headers.isEndStream(), context);
        } else if (frame instanceof Http2DataFrame data) {
            assembler.add(data.content(), message -> {
                if (!ended) {
                    message(context, message);
                }
            });
            endIf(data.isEndStream(), context);
        } else if (frame instanceof Http2ResetFrame reset) {
            end("the other member ended the stream (HTTP/2 error " + reset.errorCode() + ")");
        }
    }

    private void endIf(boolean last, ChannelHandlerContext context) throws IOException {
        if (last && assembler.isInside()) {
            throw new IOException("the stream ended within a message");
        }
        if (last && !ended) {
            ended = true;
            finished(context);
        }
    }

    /** Accepts compressed messages from now on. */
    public final void acceptCompressed() {
        assembler.acceptCompressed();
    }

    @Override
    public final void handlerRemoved(ChannelHandlerContext context) {
        assembler.close();
    }

    /** Suppresses further callbacks for this stream. */
    protected final void end() {
        ended = true;
    }

    private void end(String why) {
        if (!ended) {
            ended = true;
            broken(why);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end("the connection was lost");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        end(TlsFailure.text(cause));
        context.close();
    }
}
