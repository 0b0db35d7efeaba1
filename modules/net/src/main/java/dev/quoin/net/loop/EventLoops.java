package dev.quoin.net.loop;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.IdentityHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The event loops of one transport: threads {@code <name>-0}, {@code <name>-1} and so on, with epoll if available. */
public final class EventLoops implements AutoCloseable {
    private final boolean epoll;
    private final MultiThreadIoEventLoopGroup group;
    private final IdentityHashMap<EventLoop, LoopQueue> queues = new IdentityHashMap<>();

    /**
     * Creates the event loops. A loop's thread starts only when the loop receives its first task.
     *
     * @param useEpoll false to use Java's selectors
     */
    public EventLoops(String name, int count, boolean useEpoll) {
        epoll = useEpoll && NativeSockets.areAvailable();
        IoHandlerFactory io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        group = new MultiThreadIoEventLoopGroup(count, threads(name), io) {
            @Override
            protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... arguments) {
                return new ClosingLoop(this, executor, handlers);
            }
        };
        int loopsPerProcessor = Math.ceilDiv(count, Runtime.getRuntime().availableProcessors());
        for (EventExecutor executor : group) {
            EventLoop loop = (EventLoop) executor;
            queues.put(loop, new LoopQueue(loop, loopsPerProcessor));
        }
    }

    /**
     * Preloads the classes and libraries that event loops need. Other threads that use Netty block until this finishes.
     */
    public static void prepare() {
        if (NativeSockets.areAvailable()) {
            EpollIoHandler.newFactory();
        }
        ByteBufAllocator.DEFAULT.directBuffer(1).release();
        // Netty reads the annotations of its handlers, which makes the JVM generate classes.
        new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {}
        }.isSharable();
    }

    private static ThreadFactory threads(String name) {
        AtomicInteger next = new AtomicInteger();
        return task -> new FastThreadLocalThread(task, name + "-" + next.getAndIncrement());
    }

    /** Returns the Netty event loop group. */
    public MultiThreadIoEventLoopGroup group() {
        return group;
    }

    /** Returns the factory for TCP server channels. */
    public ChannelFactory<ServerChannel> tcp() {
        return epoll ? EpollServerSocketChannel::new : NioServerSocketChannel::new;
    }

    /** Returns the factory for Unix domain server channels. */
    public ChannelFactory<ServerChannel> unix() {
        return epoll ? EpollServerDomainSocketChannel::new : NioServerDomainSocketChannel::new;
    }

    /** Returns true if native epoll is in use. */
    public boolean isEpoll() {
        return epoll;
    }

    /** Returns the queue of an event loop of this group. */
    public LoopQueue queue(EventLoop loop) {
        LoopQueue queue = queues.get(loop);
        if (queue == null) {
            throw new IllegalArgumentException("event loop is not in this group: " + loop);
        }
        return queue;
    }

    /** Closes any open channels, stops the threads, and waits up to 5 seconds for them. */
    @Override
    public void close() {
        group.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }

    /**
     * An event loop that closes its channels when it stops. Netty's own loop leaves them open if it is told to stop
     * while it runs a task.
     */
    private static final class ClosingLoop extends SingleThreadIoEventLoop {
        ClosingLoop(IoEventLoopGroup group, Executor executor, IoHandlerFactory handlers) {
            super(group, executor, handlers);
        }

        @Override
        protected void run() {
            super.run();
            if (isShuttingDown()) {
                ioHandler().prepareToDestroy();
            }
        }
    }
}
