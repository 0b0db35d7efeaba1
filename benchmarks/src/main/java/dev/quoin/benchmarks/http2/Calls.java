package dev.quoin.benchmarks.http2;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.collection.IntObjectHashMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The calls on one connection. A call either has an open stream or waits in a queue. Calls are queued when the
 * connection has reached the server's limit on concurrent streams.
 */
final class Calls {
    private final IntObjectHashMap<GrpcCall> open = new IntObjectHashMap<>();
    private final Deque<GrpcCall> queued = new ArrayDeque<>();
    private final SendFlow flow = new SendFlow();
    private final RequestHeaders headers;
    private int lastStream = -1;

    Calls(String authority, String token) {
        headers = new RequestHeaders(authority, token);
    }

    void start(GrpcCall call, FrameOutput out) {
        if (!flow.mayOpen(open.size())) {
            queued.add(call);
            return;
        }
        lastStream += 2;
        call.open(lastStream, flow.initialWindow());
        open.put(lastStream, call);
        try {
            out.headers(lastStream, headers.block(call.method()));
        } catch (Http2Exception e) {
            throw new IllegalStateException(e);
        }
        flow.send(call, out);
    }

    void more(GrpcCall call, FrameOutput out) {
        if (open.get(call.streamId()) == call) {
            call.more();
            flow.send(call, out);
        }
    }

    void cancel(GrpcCall call, FrameOutput out) {
        if (open.get(call.streamId()) == call) {
            open.remove(call.streamId());
            flow.forget(call);
            out.cancel(call.streamId());
        }
    }

    /** Delivers received data to its call. Returns the size of the window update to send, or 0. */
    int received(int stream, ByteBuf data, int padding, int grantAt) {
        GrpcCall call = open.get(stream);
        if (call == null) {
            return 0;
        }
        int grant = call.markReceived(data.readableBytes(), padding, grantAt);
        call.read(data);
        return grant;
    }

    void end(int stream, GrpcStatus status, FrameOutput out) {
        GrpcCall call = open.remove(stream);
        if (call == null) {
            return;
        }
        flow.forget(call);
        call.onComplete(status);
        if (!queued.isEmpty() && flow.mayOpen(open.size())) {
            start(queued.remove(), out);
        }
    }

    void endAll(GrpcStatus status) {
        List<GrpcCall> lost = new ArrayList<>(open.values());
        lost.addAll(queued);
        open.clear();
        queued.clear();
        lost.forEach(call -> call.onComplete(status));
    }

    void apply(Http2Settings settings, FrameOutput out) throws Http2Exception {
        Long table = settings.headerTableSize();
        if (table != null) {
            headers.tableSize(table);
        }
        int change = flow.apply(settings);
        open.values().forEach(call -> call.widen(change));
        flow.resume(out);
    }

    /** Applies a window update to one stream, or to the connection if {@code stream} is 0. */
    void widen(int stream, int bytes, FrameOutput out) {
        GrpcCall call = open.get(stream);
        if (stream == 0) {
            flow.widenConnection(bytes);
        } else if (call != null) {
            call.widen(bytes);
        }
        flow.resume(out);
    }
}
