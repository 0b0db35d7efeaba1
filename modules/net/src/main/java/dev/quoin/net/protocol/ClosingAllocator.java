package dev.quoin.net.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.channel.Channel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The allocator of one connection, which closes the connection if it cannot provide a buffer. The caller may have
 * written a part of a frame, or advanced the state of a compressor. The remote end would misread all later bytes, so
 * none may be sent, whoever catches the error. Thread-safe.
 */
public final class ClosingAllocator implements ByteBufAllocator {
    private static final int DEFAULT_CAPACITY = 256;
    private static final Logger LOG = LoggerFactory.getLogger(ClosingAllocator.class);

    private final Channel channel;
    private final ByteBufAllocator memory;

    private ClosingAllocator(Channel channel) {
        this.channel = channel;
        this.memory = channel.alloc();
    }

    /** Wraps the allocator of a new connection. */
    public static void install(Channel channel) {
        if (!(channel.alloc() instanceof ClosingAllocator)) {
            channel.config().setAllocator(new ClosingAllocator(channel));
        }
    }

    private OutOfMemoryError close(OutOfMemoryError error) {
        if (channel.isOpen()) {
            LOG.error("closing the connection with {}: {}", channel.remoteAddress(), error.getMessage());
            // Bypass the handlers, because TLS and HTTP/2 would first write more.
            Runnable cut = () -> channel.unsafe().close(channel.newPromise());
            if (channel.eventLoop().inEventLoop()) {
                cut.run();
            } else {
                channel.eventLoop().execute(cut);
            }
        }
        return error;
    }

    @Override
    public ByteBuf buffer() {
        return buffer(DEFAULT_CAPACITY);
    }

    @Override
    public ByteBuf buffer(int capacity) {
        return buffer(capacity, Integer.MAX_VALUE);
    }

    @Override
    public ByteBuf buffer(int capacity, int maxCapacity) {
        try {
            return memory.buffer(capacity, maxCapacity);
        } catch (OutOfMemoryError e) {
            throw close(e);
        }
    }

    @Override
    public ByteBuf ioBuffer() {
        return ioBuffer(DEFAULT_CAPACITY);
    }

    @Override
    public ByteBuf ioBuffer(int capacity) {
        return ioBuffer(capacity, Integer.MAX_VALUE);
    }

    @Override
    public ByteBuf ioBuffer(int capacity, int maxCapacity) {
        try {
            return memory.ioBuffer(capacity, maxCapacity);
        } catch (OutOfMemoryError e) {
            throw close(e);
        }
    }

    @Override
    public ByteBuf heapBuffer() {
        return heapBuffer(DEFAULT_CAPACITY);
    }

    @Override
    public ByteBuf heapBuffer(int capacity) {
        return heapBuffer(capacity, Integer.MAX_VALUE);
    }

    @Override
    public ByteBuf heapBuffer(int capacity, int maxCapacity) {
        try {
            return memory.heapBuffer(capacity, maxCapacity);
        } catch (OutOfMemoryError e) {
            throw close(e);
        }
    }

    @Override
    public ByteBuf directBuffer() {
        return directBuffer(DEFAULT_CAPACITY);
    }

    @Override
    public ByteBuf directBuffer(int capacity) {
        return directBuffer(capacity, Integer.MAX_VALUE);
    }

    @Override
    public ByteBuf directBuffer(int capacity, int maxCapacity) {
        try {
            return memory.directBuffer(capacity, maxCapacity);
        } catch (OutOfMemoryError e) {
            throw close(e);
        }
    }

    @Override
    public CompositeByteBuf compositeBuffer() {
        return memory.compositeBuffer();
    }

    @Override
    public CompositeByteBuf compositeBuffer(int maxComponents) {
        return memory.compositeBuffer(maxComponents);
    }

    @Override
    public CompositeByteBuf compositeHeapBuffer() {
        return memory.compositeHeapBuffer();
    }

    @Override
    public CompositeByteBuf compositeHeapBuffer(int maxComponents) {
        return memory.compositeHeapBuffer(maxComponents);
    }

    @Override
    public CompositeByteBuf compositeDirectBuffer() {
        return memory.compositeDirectBuffer();
    }

    @Override
    public CompositeByteBuf compositeDirectBuffer(int maxComponents) {
        return memory.compositeDirectBuffer(maxComponents);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return memory.isDirectBufferPooled();
    }

    @Override
    public int calculateNewCapacity(int minCapacity, int maxCapacity) {
        return memory.calculateNewCapacity(minCapacity, maxCapacity);
    }
}
