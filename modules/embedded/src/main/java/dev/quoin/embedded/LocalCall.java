package dev.quoin.embedded;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.support.InProcessCall;
import dev.quoin.api.transport.StatusCode;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** An in-process unary call that bypasses the network. */
final class LocalCall extends InProcessCall {
    private final Executor loop;
    private final CompletableFuture<byte[]> answer = new CompletableFuture<>();
    private volatile byte[] message = new byte[0];

    LocalCall(String method, Executor loop) {
        super(method);
        this.loop = loop;
    }

    /**
     * Returns a future for the response. If the call fails, the future fails with a {@link QuoinException} that
     * contains the error text.
     */
    CompletableFuture<byte[]> answer() {
        return answer;
    }

    @Override
    public @Nullable String header(String name) {
        return null;
    }

    @Override
    public String remoteAddress() {
        return "127.0.0.1:0";
    }

    @Override
    public Identity identity() {
        return Identity.anonymous();
    }

    @Override
    public Executor loop() {
        return loop;
    }

    @Override
    public void send(ByteBuffer part) {
        byte[] bytes = new byte[part.remaining()];
        part.get(bytes);
        message = bytes;
    }

    @Override
    public void close(StatusCode code, String text) {
        if (code == StatusCode.OK) {
            answer.complete(message);
        } else {
            answer.completeExceptionally(new QuoinException(text));
        }
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void request(int messages) {
        // A unary call has a single message, which is delivered without being requested.
    }

    @Override
    public boolean isCancelled() {
        return answer.isDone();
    }
}
