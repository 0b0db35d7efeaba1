package dev.quoin.core.concurrency;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.internal.InProcessCall;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A call that this member makes to its own API on behalf of a client. The call presents the client's credentials, so it
 * has the client's permissions, and it runs on the client's event loop. It is not cancelled when the client
 * disconnects, because such calls are also needed to clean up after a disconnected client.
 */
final class InnerCall extends InProcessCall {
    /** Receives the responses on the client's event loop. */
    interface ResponseListener {
        /** Called for each response message. */
        void message(ByteBuffer message);

        /** Called when the call ends. */
        void ended(StatusCode code, String text);
    }

    private final Call client;
    private final ResponseListener listener;

    InnerCall(Call client, String method, ResponseListener listener) {
        super(method);
        this.client = client;
        this.listener = listener;
    }

    @Override
    public @Nullable String header(String name) {
        return client.header(name);
    }

    @Override
    public String remoteAddress() {
        return client.remoteAddress();
    }

    @Override
    public Identity identity() {
        return client.identity();
    }

    @Override
    public long deadlineNanos() {
        return client.deadlineNanos();
    }

    @Override
    public Executor loop() {
        return client.loop();
    }

    @Override
    public void send(ByteBuffer message) {
        client.loop().execute(() -> listener.message(message));
    }

    @Override
    public void close(StatusCode code, String text) {
        client.loop().execute(() -> listener.ended(code, text));
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void request(int messages) {
        // The code that opened the call delivers its only message.
    }

    @Override
    public boolean isCancelled() {
        return false;
    }
}
