package dev.quoin.benchmarks.http2;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.protocol.method.EtcdMethods;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A call whose caller waits for the response. */
public final class BlockingCall extends GrpcCall {
    /** The time after which a server counts as stalled, even if it works on a whole store. */
    public static final Duration LIMIT = Duration.ofHours(1);

    private final CompletableFuture<GrpcStatus> done = new CompletableFuture<>();
    private final ByteArrayOutputStream response = new ByteArrayOutputStream();
    private final boolean keepsResponse;

    private BlockingCall(boolean keepsResponse) {
        this.keepsResponse = keepsResponse;
    }

    /** Makes a call whose response may be too large to keep. Throws unless the status is OK. */
    public static void discardResponse(GrpcConnection connection, EtcdMethods method, MessageLite request)
            throws IOException, InterruptedException {
        BlockingCall call = new BlockingCall(false);
        call.setRequest(method, OneCall.frame(request));
        await(connection, call, call.done);
    }

    /** Returns the response message. Throws unless the status is OK. */
    public static ByteString make(GrpcConnection connection, EtcdMethods method, MessageLite request)
            throws IOException, InterruptedException {
        return stream(connection, method, OneCall.frame(request)).getFirst();
    }

    /** Sends messages that have their gRPC prefixes, ends the stream, and returns all response messages. */
    public static List<ByteString> stream(GrpcConnection connection, EtcdMethods method, byte[] frames)
            throws IOException, InterruptedException {
        BlockingCall call = new BlockingCall(true);
        call.setRequest(method, frames);
        await(connection, call, call.done);
        List<ByteString> messages = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(call.response.toByteArray()); in.hasRemaining(); ) {
            int length = in.getInt(in.position() + 1);
            messages.add(ByteString.copyFrom(in.position(in.position() + PREFIX_BYTES), length));
        }
        return messages;
    }

    /** Starts any call from outside the event loop, and waits for {@code done}. Throws unless the status is OK. */
    public static void await(GrpcConnection connection, GrpcCall call, Future<GrpcStatus> done)
            throws IOException, InterruptedException {
        connection.executor().execute(() -> {
            if (connection.isOpen()) {
                connection.start(call);
                connection.flush();
            } else {
                call.onComplete(GrpcStatus.unavailable("the connection is closed"));
            }
        });
        GrpcStatus status = await(done);
        if (!status.isOk()) {
            throw new IOException("status " + status.code() + ": " + status.message());
        }
    }

    /** Waits for a result of the event loop. */
    public static <T> T await(Future<T> future) throws IOException, InterruptedException {
        try {
            return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("no response within " + LIMIT.toMinutes() + " minutes", e);
        }
    }

    @Override
    protected void read(ByteBuf data) {
        if (keepsResponse) {
            response.writeBytes(ByteBufUtil.getBytes(data));
        }
    }

    @Override
    protected void onComplete(GrpcStatus status) {
        done.complete(status);
    }
}
