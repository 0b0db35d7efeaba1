package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.net.tls.TlsFailure;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one snapshot on a dedicated connection and thread, with backpressure from the receiver. A subclass provides the
 * protocol.
 */
public abstract class SnapshotSender implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);
    protected static final int PART_BYTES = 128 << 10;
    private static final int PARTS_UNDER_WAY = 8;
    /** A receiver that accepts no data for this long is considered dead. */
    private static final long STALL_SECONDS = 30;
    /** The response timeout. The receiver makes the whole snapshot durable before it responds. */
    private static final long RESPONSE_TIMEOUT_SECONDS = 600;

    private final ReadableByteChannel source;
    private final Completion<Void> done;
    private final Semaphore permits = new Semaphore(PARTS_UNDER_WAY);
    private final CompletableFuture<Response> response = new CompletableFuture<>();

    private record Response(boolean stored, String message) {}

    protected SnapshotSender(ReadableByteChannel source, Completion<Void> done) {
        this.source = source;
        this.done = done;
    }

    @Override
    @SuppressWarnings("NullAway") // A Completion<Void> takes null.
    public final void run() {
        try {
            try (ReadableByteChannel open = source) {
                send(open);
            }
            done.done(null);
        } catch (IOException | RuntimeException e) {
            failed(Reason.IO, TlsFailure.text(e));
        } catch (TimeoutException e) {
            failed(Reason.TIMEOUT, "the snapshot receiver has stalled");
        } catch (ExecutionException e) {
            failed(Reason.IO, TlsFailure.text(e.getCause()));
        } catch (InterruptedException e) {
            failed(Reason.STOPPED, "the transport is closed");
        }
    }

    /** Closes the source and fails the completion of a snapshot that cannot be sent. */
    public static void refuse(ReadableByteChannel source, Completion<Void> done, Reason reason, String why) {
        try {
            source.close();
        } catch (IOException e) {
            LOG.warn("closing a snapshot failed: {}", e.getMessage());
        }
        done.failed(new ClusterException(reason, why));
    }

    private void failed(Reason reason, String why) {
        done.failed(new ClusterException(reason, why));
    }

    /** Connects, writes the snapshot, waits for the response, and closes the connection. */
    protected abstract void send(ReadableByteChannel open)
            throws IOException, InterruptedException, ExecutionException, TimeoutException;

    /** An open connection, and the URL that accepted it. */
    public record Dialled(URI url, Channel connection) {}

    /**
     * Dials a member's URLs in turn until one accepts the connection.
     *
     * @param preferred the URL that the member's messages use, which is tried first if the member still has it
     */
    protected static Dialled connect(
            List<URI> urls, @Nullable URI preferred, Function<URI, Future<Channel>> dial, Duration dialTimeout)
            throws IOException, InterruptedException {
        StringJoiner failures = new StringJoiner("; ");
        int first = preferred == null ? 0 : Math.max(0, urls.indexOf(preferred));
        for (int i = 0; i < urls.size(); i++) {
            URI url = urls.get((first + i) % urls.size());
            Future<Channel> dialled = dial.apply(url);
            if (!dialled.await(2 * dialTimeout.toMillis())) {
                failures.add("cannot reach " + url + " in time");
                dialled.addListener(late -> {
                    if (late.isSuccess()) {
                        dialled.getNow().close();
                    }
                });
            } else if (dialled.isSuccess()) {
                return new Dialled(url, dialled.getNow());
            } else {
                failures.add(TlsFailure.text(dialled.cause()));
            }
        }
        throw new IOException(failures.toString());
    }

    /** Waits until the receiver has caught up, and only then allocates and writes a part. */
    protected final void write(Channel channel, Supplier<Object> part)
            throws IOException, InterruptedException, TimeoutException {
        if (!permits.tryAcquire(STALL_SECONDS, TimeUnit.SECONDS)) {
            throw new TimeoutException();
        }
        // A permit is also released when the transfer ends, so check for that case.
        requireInProgress();
        channel.writeAndFlush(part.get()).addListener(written -> permits.release());
    }

    protected final void requireInProgress() throws IOException {
        if (response.isDone()) {
            throw new IOException(
                    "the other member ended the snapshot: " + response.join().message());
        }
    }

    /** Ends the transfer, and wakes the sending thread. Runs on the event loop. Only the first call has an effect. */
    protected final void complete(boolean stored, String message) {
        if (response.complete(new Response(stored, message))) {
            permits.release();
        }
    }

    protected final void awaitResponse()
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        Response result = response.get(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (!result.stored()) {
            throw new IOException(result.message());
        }
    }
}
