package dev.quoin.core.read;

import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.response.CallResponses;
import dev.quoin.protocol.error.EtcdError;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The listener for a call with one request and a long response. A reader thread produces the response in chunks, and
 * pauses while the client applies backpressure.
 *
 * <p>A stream with a {@linkplain #through queue} sends only while it holds a permit. If it waits for its client while
 * other reads wait, it gives up the permit, and queues again when the client continues.
 */
public final class PacedStream implements CallListener, Runnable {
    private final Call call;
    private final Readers readers;
    private final @Nullable Opener opener;

    /** The thread that sets this flag owns the source and the fields that are not volatile. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private @Nullable ReadQueue queue;
    private long weight;
    private @Nullable Permit permit;
    private boolean hasSent;
    private boolean isTimerSet;
    private volatile @Nullable ChunkSource chunks;

    /** Produces the chunks of a response. Used by one thread at a time. */
    public interface ChunkSource extends AutoCloseable {
        /**
         * Sends some chunks. Called repeatedly as the client consumes them.
         *
         * @return true after the last one
         */
        boolean send();

        /** Frees the memory that the next {@link #send} can rebuild. */
        default void shrink() {}

        /** Says whether the stream waits in its queue. It then waits for this member, and its client is not stalled. */
        default void setQueued(boolean queued) {}

        /** Called once when the response ends, whether or not it is complete. */
        @Override
        default void close() {}
    }

    /** Creates the response for a request. */
    @FunctionalInterface
    public interface Opener {
        /**
         * Called on the event loop. An exception fails the call.
         *
         * @param stream the stream to {@link PacedStream#begin}, immediately or later
         */
        void open(Call call, ByteBuffer request, PacedStream stream);
    }

    /** Creates a stream that waits for the call's only request. */
    public PacedStream(Call call, Readers readers, Opener opener) {
        this.call = call;
        this.readers = readers;
        this.opener = opener;
        call.request(1);
    }

    /** Creates a stream for a request that was already received. {@link #begin} supplies the response. */
    public PacedStream(Call call, Readers readers) {
        this.call = call;
        this.readers = readers;
        this.opener = null;
    }

    /**
     * Subjects this stream to a queue, before it begins. It takes over the permit, or waits for one if that is null.
     */
    public PacedStream through(ReadQueue turns, long slots, @Nullable Permit held) {
        queue = turns;
        weight = slots;
        permit = held;
        return this;
    }

    @Override
    public void onMessage(ByteBuffer message) {
        if (opener == null) {
            throw new IllegalStateException("unexpected second request for " + call.method());
        }
        try {
            opener.open(call, message, this);
        } catch (RuntimeException e) {
            CallResponses.fail(call, e);
        }
    }

    /** Starts sending the response. */
    public void begin(ChunkSource begun) {
        chunks = begun;
        schedule();
    }

    private void schedule() {
        ChunkSource source = chunks;
        if (source == null || !scheduled.compareAndSet(false, true)) {
            return;
        }
        if (queue != null && permit == null && !call.isCancelled()) {
            source.setQueued(true);
            queue.submit(
                    call,
                    weight,
                    granted -> {
                        permit = granted;
                        source.setQueued(false);
                        run();
                    },
                    this::end);
        } else if (!readers.offer(this)) {
            // No other thread can run this stream now or later, because the scheduled flag stays set.
            CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
            end();
        }
    }

    @Override
    public void run() {
        if (!sendChunks()) {
            hasSent = true;
            pause();
        }
    }

    private void pause() {
        ReadQueue turns = queue;
        if (turns != null && permit != null && !isTimerSet) {
            hasSent = false;
            isTimerSet = true;
            setTimer(turns);
        }
        // Once the flag is cleared, another thread may run this stream. The check below reschedules the stream if the
        // call became ready while the flag was set.
        scheduled.set(false);
        if (call.isReady() || call.isCancelled()) {
            schedule();
        }
    }

    private void setTimer(ReadQueue turns) {
        readers.schedule(turns.stallNanos(), () -> checkStall(turns));
    }

    private void checkStall(ReadQueue turns) {
        ChunkSource source = chunks;
        if (source == null) {
            return;
        }
        if (!scheduled.compareAndSet(false, true)) {
            setTimer(turns);
            return;
        }
        if ((!hasSent || turns.rotates().getAsBoolean())
                && permit != null
                && turns.permits().hasWaiters()) {
            source.shrink();
            releasePermit();
        }
        isTimerSet = false;
        pause();
    }

    private void releasePermit() {
        if (permit != null) {
            permit.close();
            permit = null;
        }
    }

    /** Sends chunks, and returns true if none remain. */
    private boolean sendChunks() {
        ChunkSource rest = chunks;
        if (rest == null) {
            return true;
        }
        try {
            if (!call.isCancelled()) {
                if (!call.isReady() || !rest.send()) {
                    return false;
                }
                call.close(StatusCode.OK, "");
            }
        } catch (RuntimeException e) {
            CallResponses.fail(call, e);
        }
        end();
        return true;
    }

    private void end() {
        ChunkSource ended = chunks;
        chunks = null;
        try {
            if (ended != null) {
                ended.close();
            }
        } finally {
            releasePermit();
        }
    }

    @Override
    public void onReady() {
        schedule();
    }

    /** Leaves the cleanup to a reader thread, so that the {@link ChunkSource} is never closed while it is sending. */
    @Override
    public void onCancel() {
        schedule();
    }
}
