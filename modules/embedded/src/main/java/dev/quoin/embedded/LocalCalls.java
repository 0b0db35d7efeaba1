package dev.quoin.embedded;

import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Makes in-process calls to a node, on a thread that acts as their event loop. */
final class LocalCalls implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final ApiHandler api;
    private final ExecutorService loop = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("quoin-local-calls").daemon().factory());

    LocalCalls(ApiHandler api) {
        this.api = api;
    }

    /**
     * Calls a unary method and waits for the response.
     *
     * @throws QuoinException with the error text, if the call fails or times out
     */
    byte[] ask(EtcdMethods method, byte[] request) {
        if (!(api.method(method.path()) instanceof ApiMethod.Unary unary)) {
            throw new IllegalArgumentException("no unary method " + method);
        }
        LocalCall call = new LocalCall(method.path(), loop);
        loop.execute(() -> unary.handler().handle(call, ByteBuffer.wrap(request)));
        try {
            return call.answer()
                    .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof QuoinException refused
                    ? refused
                    : new QuoinException(method.path() + " received no response", e);
        }
    }

    @Override
    public void close() {
        loop.shutdown();
    }
}
