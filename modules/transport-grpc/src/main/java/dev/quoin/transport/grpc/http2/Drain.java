package dev.quoin.transport.grpc.http2;

import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Shuts down a connection gracefully (RFC 9113, section 6.8). The first GOAWAY asks the client to open no more streams,
 * but streams already in flight are still accepted. A ping follows, and its acknowledgment shows that the client has
 * read the GOAWAY. The second GOAWAY is final, and the connection closes after its last stream ends.
 */
final class Drain {
    private static final long PING = 0x676f_2061_7761_7921L;
    private static final int ACK_TIMEOUT_SECONDS = 5;

    private final Http2Connection connection;
    private boolean begun;
    private boolean last;
    private @Nullable Future<?> timer;

    Drain(Http2Connection connection) {
        this.connection = connection;
    }

    void begin() {
        if (begun) {
            return;
        }
        begun = true;
        connection.output().goAway(Integer.MAX_VALUE, Http2Error.NO_ERROR, "graceful_stop");
        connection.output().ping(false, PING);
        connection.touched();
        timer = connection.loop().eventLoop().schedule(this::announceLast, ACK_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    void acknowledged(long data) {
        if (begun && data == PING) {
            announceLast();
        }
    }

    private void announceLast() {
        if (last) {
            return;
        }
        last = true;
        connection.output().goAway(connection.lastStreamId(), Http2Error.NO_ERROR, "graceful_stop");
        connection.touched();
        idle();
    }

    boolean refusesStreams() {
        return last;
    }

    /** Called when the last stream has closed. */
    void idle() {
        if (last && connection.streams().isEmpty() && !connection.isClosing()) {
            connection.end().addListener(flushed -> linger(connection.channel()));
        }
    }

    /**
     * Lets the client close first. A closed socket responds to a late window update with a reset, which discards the
     * responses that the client has not read yet.
     */
    private void linger(Channel channel) {
        if (channel instanceof DuplexChannel socket && socket.isActive()) {
            stop();
            timer = socket.eventLoop().schedule(() -> socket.close(), ACK_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            socket.config().setAutoRead(true);
            socket.shutdownOutput();
        } else {
            channel.close();
        }
    }

    void stop() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
