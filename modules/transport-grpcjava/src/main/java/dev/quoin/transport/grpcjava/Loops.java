package dev.quoin.transport.grpcjava;

import dev.quoin.api.support.Descriptors;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The event loops that all servers of a transport share. Each event loop thread stores its loop in a thread-local,
 * because grpc-java does not expose the loop on which a call runs.
 */
final class Loops implements AutoCloseable {
    private static final ThreadLocal<EventLoop> CURRENT = new ThreadLocal<>();

    private final EventLoopGroup group;

    /**
     * Starts the event loops.
     *
     * @param threads the number of threads, or 0 for the default
     */
    Loops(int threads) {
        int wanted = Descriptors.reserveEventLoops(threads);
        group = new MultiThreadIoEventLoopGroup(
                wanted, new DefaultThreadFactory("grpcjava-loop", true), NioIoHandler.newFactory());
        for (EventExecutor loop : group) {
            loop.submit(() -> CURRENT.set((EventLoop) loop)).syncUninterruptibly();
        }
    }

    EventLoopGroup group() {
        return group;
    }

    /** Returns the event loop of the current thread. */
    static EventLoop current() {
        return CURRENT.get();
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
