package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.transport.grpc.peer.stream.PeerSettings;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jctools.queues.MpscArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * One of the two outbound streams to an etcd member. The etcd member dials the stream and reads the messages from the
 * response body. If the etcd member dials again, the new stream replaces the previous one. Any thread may send;
 * everything else runs on the stream's event loop.
 */
final class Outlet {
    /** The link heartbeat interval. The reader times out after 5 seconds without input. */
    private static final long ALIVE_MILLIS = 1600;
    /** A link heartbeat: a heartbeat message with no sender or recipient. */
    private static final byte[] ALIVE = {8, 8};

    private static final int WHOLE = 2;

    private final boolean appends;
    private final Owner owner;
    private final MpscArrayQueue<List<byte[]>> waiting;
    private final AtomicLong bytes = new AtomicLong();
    private final long maxBytes;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile @Nullable Stream current;

    /** Receives stream events, on any event loop. */
    interface Owner {
        /** Called when the stream has opened or ended. */
        void changed();

        void sent(long bytes);

        void dropped();
    }

    Outlet(boolean appends, PeerSettings settings, Owner owner) {
        this.appends = appends;
        this.owner = owner;
        this.waiting = new MpscArrayQueue<>(settings.queueMessages());
        this.maxBytes = settings.queueBytes();
    }

    boolean isOpen() {
        return current != null;
    }

    /** Queues a message. Returns false if it was dropped. */
    boolean send(List<byte[]> message) {
        Stream open = current;
        if (open == null) {
            return false;
        }
        long size = size(message);
        if (bytes.addAndGet(size) > maxBytes || !waiting.offer(message)) {
            bytes.addAndGet(-size);
            owner.dropped();
            return false;
        }
        if (scheduled.compareAndSet(false, true)) {
            open.channel.eventLoop().execute(this::drain);
        }
        return true;
    }

    private static long size(List<byte[]> message) {
        long size = 0;
        for (int i = 0; i < message.size(); i++) {
            size += message.get(i).length;
        }
        return size;
    }

    /**
     * Writes the queued messages. Runs on the event loop of the stream that was current when this task was scheduled. A
     * newer stream may have replaced that stream since then.
     */
    private void drain() {
        scheduled.set(false);
        Stream open = current;
        if (open == null) {
            clear();
        } else if (open.channel.eventLoop().inEventLoop()) {
            open.drain();
        } else {
            open.channel.eventLoop().execute(open::drain);
        }
    }

    private synchronized void clear() {
        for (List<byte[]> next = waiting.poll(); next != null; next = waiting.poll()) {
            bytes.addAndGet(-size(next));
        }
    }

    private synchronized @Nullable List<byte[]> next() {
        List<byte[]> next = waiting.poll();
        if (next != null) {
            bytes.addAndGet(-size(next));
        }
        return next;
    }

    /** Takes over a channel on which only the response headers have been written. Called on its event loop. */
    void open(Channel channel) {
        channel.pipeline().addLast("etcd-outlet", new Stream(channel));
    }

    void close() {
        Stream open = current;
        if (open != null) {
            open.channel.close();
        }
    }

    /** The handler for the channel of one stream. */
    private final class Stream extends ChannelInboundHandlerAdapter {
        private final Channel channel;
        private @Nullable Future<?> alive;

        Stream(Channel channel) {
            this.channel = channel;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            if (!channel.isActive()) {
                return;
            }
            Stream previous = current;
            current = this;
            if (previous != null) {
                previous.channel.close();
            }
            alive = channel.eventLoop()
                    .scheduleAtFixedRate(this::linkHeartbeat, ALIVE_MILLIS, ALIVE_MILLIS, TimeUnit.MILLISECONDS);
            owner.changed();
        }

        private void linkHeartbeat() {
            ByteBuf sign = channel.alloc().buffer(Long.BYTES + ALIVE.length);
            if (appends) {
                sign.writeByte(0);
            } else {
                sign.writeLong(ALIVE.length).writeBytes(ALIVE);
            }
            channel.writeAndFlush(sign);
        }

        void drain() {
            if (current != this) {
                return;
            }
            boolean wrote = false;
            while (channel.isWritable()) {
                List<byte[]> message = next();
                if (message == null) {
                    break;
                }
                ByteBuf frame = framed(message, size(message));
                owner.sent(frame.readableBytes());
                channel.write(frame);
                wrote = true;
            }
            if (wrote) {
                channel.flush();
            }
        }

        private ByteBuf framed(List<byte[]> message, long size) {
            ByteBuf frame = channel.alloc().directBuffer((int) size + 1 + Long.BYTES);
            if (appends) {
                frame.writeByte(WHOLE);
            }
            frame.writeLong(size);
            message.forEach(frame::writeBytes);
            return frame;
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            if (channel.isWritable()) {
                drain();
            }
        }

        /** Discards input, because the peer sends nothing in this direction. */
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ReferenceCountUtil.release(message);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (alive != null) {
                alive.cancel(false);
            }
            if (current == this) {
                current = null;
                clear();
                owner.changed();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
