package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.net.tls.TlsFailure;
import dev.quoin.transport.grpc.peer.stream.Hello;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.concurrent.Future;
import java.net.ConnectException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The outbound link that carries one lane to one member. The link dials, performs the handshake, sends messages and
 * reconnects. {@link #send} may be called on any thread; everything else runs on one event loop.
 */
final class PeerLink {
    /**
     * A link is idle while its member uses etcd's protocol. At this interval, the link checks whether the member has
     * returned to the native protocol.
     */
    private static final long REST = TimeUnit.MILLISECONDS.toNanos(100);

    /** Bounds the time that compression takes from the loop, which also runs the consensus engine. */
    private static final int BATCHES_PER_TURN = 8;

    private final LinkContext shared;
    private final RemotePeer peer;
    private final Lane lane;
    private final EventLoop loop;
    private final OutboundQueue queue;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final AtomicBoolean dropping = new AtomicBoolean();
    private final Backoff backoff = new Backoff();
    private final Runnable drain = this::drain;
    private List<URI> urls;
    private int nextUrl;
    private int attempts;
    private boolean plain;
    private @Nullable Channel connection;
    private volatile @Nullable Channel stream;
    private volatile boolean closed;

    PeerLink(LinkContext shared, RemotePeer peer, Lane lane, EventLoop loop, List<URI> urls) {
        this.shared = shared;
        this.peer = peer;
        this.lane = lane;
        this.loop = loop;
        this.urls = urls;
        this.plain = shared.settings().plain();
        this.queue = new OutboundQueue(
                shared.settings().queueMessages(),
                shared.settings().queueBytes(),
                peer.metrics().bytes());
    }

    void start() {
        loop.execute(this::dial);
    }

    /** Replaces the URLs and closes the current connection. */
    void urls(List<URI> newUrls) {
        loop.execute(() -> {
            urls = newUrls;
            nextUrl = 0;
            attempts = 0;
            Channel old = connection;
            if (old != null) {
                old.close();
            }
        });
    }

    /** Queues a message. Returns false if it was dropped. */
    boolean send(List<byte[]> message) {
        if (stream == null || closed) {
            peer.metrics().failures().increment();
            return false;
        }
        if (!queue.offer(message)) {
            peer.metrics().failures().increment();
            if (dropping.compareAndSet(false, true)) {
                peer.dropping(lane);
            }
            return false;
        }
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            loop.execute(drain);
        }
        return true;
    }

    private void drain() {
        scheduled.set(false);
        Channel open = stream;
        if (open == null) {
            queue.clear();
            return;
        }
        boolean wrote = false;
        for (int batches = 0; open.isWritable(); batches++) {
            if (batches == BATCHES_PER_TURN) {
                scheduled.set(true);
                // Unlike a task, a timer lets the loop read its sockets first.
                loop.schedule(drain, 0, TimeUnit.NANOSECONDS);
                break;
            }
            ByteBuf next = queue.poll(open.alloc());
            if (next == null) {
                break;
            }
            open.write(open instanceof Http2StreamChannel ? new DefaultHttp2DataFrame(next) : next);
            wrote = true;
        }
        if (wrote) {
            open.flush();
        }
        if (queue.isEmpty()) {
            dropping.set(false);
        }
    }

    private void dial() {
        if (closed) {
            return;
        }
        if (peer.other().isInUse()) {
            loop.schedule(this::dial, REST, TimeUnit.NANOSECONDS);
            return;
        }
        URI url = urls.get(nextUrl++ % urls.size());
        Future<Channel> dialled = shared.dialler().dial(url, loop);
        dialled.addListener(result -> {
            if (result.isSuccess()) {
                connected(url, dialled.getNow());
            } else {
                failed(url, TlsFailure.text(result.cause()));
                if (!closed && isRefusal(result.cause()) && !shared.hasInlet().test(peer.id())) {
                    shared.handler().exited(peer.id());
                }
            }
        });
    }

    /** Timeouts and routing errors have the same exception type, so only the message identifies a closed port. */
    private static boolean isRefusal(Throwable cause) {
        return cause instanceof ConnectException
                && String.valueOf(cause.getMessage()).contains("refused");
    }

    private void connected(URI url, Channel channel) {
        if (closed) {
            channel.close();
            return;
        }
        connection = channel;
        if (lane == Lane.URGENT) {
            RoundTrips.measure(channel, peer.metrics().roundTrips());
        }
        LinkStream handler = new LinkStream(this, url, shared.maxMessageBytes());
        Hello hello = Hello.of(
                shared.identity().clusterId(), shared.identity().memberId(), peer.id(), lane, shared.ownUrls(), plain);
        handler.open(channel, hello, shared.settings().dialTimeout());
    }

    /** Called when the peer has accepted the handshake of a new connection. */
    void accepted(boolean permitsCompression) {
        queue.startStream(permitsCompression && shared.settings().compresses());
    }

    /** Switches to plain framing after the peer has agreed to it in the handshake. */
    void leaveHttp2(URI url, Channel left) {
        new PlainLane(
                        this,
                        url,
                        shared.settings().idleTimeout(),
                        lane == Lane.URGENT ? peer.metrics().roundTrips() : null)
                .takeOver(left);
    }

    /**
     * Makes the next connection stay on HTTP/2. Called if the peer did not complete the switch to plain framing. The
     * cause may be a proxy that supports only HTTP/2.
     */
    void stayWithHttp2() {
        plain = false;
    }

    /** Called when the stream is ready for messages. */
    void opened(URI url, Channel opened) {
        if (closed) {
            return;
        }
        attempts = 0;
        stream = opened;
        peer.opened(lane, url);
        drain();
    }

    /** Called when the stream becomes writable again. */
    void writable() {
        drain();
    }

    /** Called when the peer reports that this member was removed from the cluster. */
    void removed() {
        shared.handler().removed();
    }

    /** Called if the stream broke or could not be opened. Schedules a retry. */
    void failed(URI url, String why) {
        boolean wasOpen = stream != null;
        stream = null;
        Channel old = connection;
        connection = null;
        if (old != null) {
            old.close();
        }
        queue.clear();
        dropping.set(false);
        if (closed) {
            return;
        }
        boolean mayBeOther = old != null && !wasOpen;
        if (mayBeOther) {
            peer.other().suspected();
        }
        // Do not report the first failure if the peer may run etcd. A probe checks for etcd before the next attempt.
        if (!mayBeOther || attempts > 0) {
            peer.failed(lane, url, mayBeOther ? shared.dialler().tls().explain(why, shared.ownUrls()) : why);
        }
        if (wasOpen) {
            peer.metrics().failures().increment();
            backoff.linkBroke();
            attempts = 0;
            plain = shared.settings().plain();
        }
        loop.schedule(this::dial, pause(), TimeUnit.NANOSECONDS);
    }

    /** Returns the next exponential backoff delay. Jitter keeps members from dialing in lockstep. */
    private long pause() {
        return (long) (backoff.nextNanos(attempts++) * shared.jitter());
    }

    void close() {
        closed = true;
        loop.execute(() -> {
            Channel old = connection;
            stream = null;
            connection = null;
            queue.clear();
            if (old != null) {
                old.close();
            }
        });
    }
}
