package dev.quoin.tests.simulated.calls;

import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.rpc.ForwardedCall;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Lets a real transport serve a simulated member. The simulation is not thread-safe, so every thread enters it under
 * this object's lock. Its agents run on a thread of their own, as they do in a server. Virtual time stands still, so no
 * request times out on a slow machine.
 */
final class SerializedApi implements ApiHandler, AutoCloseable {
    private final NodeFixture member;
    private final ExecutorService agents = Executors.newSingleThreadExecutor();
    private final BlockingQueue<ServedCall> opened = new LinkedBlockingQueue<>();

    SerializedApi(NodeFixture member) {
        this.member = member;
    }

    /** Runs a task that uses the member, and schedules the work that it causes. */
    synchronized void enter(Runnable task) {
        task.run();
        agents.execute(this::runAgents);
    }

    synchronized void runAgents() {
        member.host.simulation().runFor(Duration.ZERO);
    }

    /** Waits until the transport has opened another stream. */
    ServedCall nextStream() throws InterruptedException {
        return opened.take();
    }

    /** Returns only streaming methods. The transport itself refuses the others. */
    @Override
    public @Nullable ApiMethod method(String path) {
        return member.node.api().method(path) instanceof ApiMethod.Streaming stream
                ? new ApiMethod.Streaming(path, stream.kind(), call -> new ServedCall(call).open(stream.handler()))
                : null;
    }

    @Override
    public Collection<ApiMethod> methods() {
        return member.node.api().methods().stream()
                .map(method -> method(method.path()))
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public void close() {
        agents.close();
    }

    /** The server's side of a stream. */
    final class ServedCall extends ForwardedCall implements CallListener {
        final CountDownLatch cancelled = new CountDownLatch(1);
        /** True after the stream has reached its handler, which requests a message. */
        volatile boolean isHandled;

        private CallListener listener;

        private ServedCall(Call call) {
            super(call);
        }

        private CallListener open(StreamHandler handler) {
            enter(() -> listener = handler.open(this));
            // Publish the call after the transport has processed the rest of the bytes that it has read.
            call.loop().execute(() -> opened.add(this));
            return this;
        }

        @Override
        public Executor loop() {
            return task -> call.loop().execute(() -> enter(task));
        }

        @Override
        public void request(int messages) {
            isHandled = true;
            call.request(messages);
        }

        @Override
        public void onMessage(ByteBuffer message) {
            enter(() -> listener.onMessage(message));
        }

        @Override
        public void onHalfClose() {
            enter(listener::onHalfClose);
        }

        @Override
        public void onReady() {
            enter(listener::onReady);
        }

        @Override
        public void onCancel() {
            enter(listener::onCancel);
            cancelled.countDown();
        }
    }
}
