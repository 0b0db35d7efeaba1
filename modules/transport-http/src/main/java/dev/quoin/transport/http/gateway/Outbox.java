package dev.quoin.transport.http.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.net.loop.LoopQueue;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.transport.http.json.ResponseJson;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Queues the encoded responses of a call, and converts them to JSON as the client reads. One thread at a time adds
 * responses; the conversion runs on the event loop.
 *
 * <p>Invariant: at most one slice of JSON exists per call. The next slice is produced only after the socket has
 * accepted the previous one, so a stalled client holds that slice and the queued protobuf bytes.
 *
 * <p>If the owner must announce the length of each message, a large message passes through the queue twice. The first
 * pass only measures its JSON.
 */
final class Outbox {
    /** The size of a slice of JSON. The event loop serves other connections between slices. */
    private static final int SLICE_BYTES = 32 << 10;

    /** The encoded size up to which a message is written as one slice, so that it need not be measured. */
    private static final int SMALL_BYTES = 8 << 10;

    /** The number of unsent bytes at which the handler is asked to pause. */
    private static final long READY_BYTES = 128 << 10;

    /** The call that owns an outbox. Called on the event loop. */
    interface Owner {
        /** Returns true if {@link #announce} must precede a message of several slices. Called on any thread. */
        default boolean needsLength() {
            return false;
        }

        /** Receives the total length of the next message's slices. */
        default void announce(long length) {}

        /**
         * Writes a slice of a message, and takes ownership of the buffer. Returns null if nothing is written yet.
         *
         * @param first true if the slice begins the message
         * @param last true if the slice ends the message
         */
        @Nullable
        ChannelFuture write(ByteBuf json, boolean first, boolean last);

        /** Ends the call with the handler's status, after all responses have been written. */
        void finish(StatusCode code, String message);

        /** Called when the outbox has become ready again. */
        void ready();

        /** Ends the call because other clients need its memory. */
        void evicted();

        /** Ends the call because its handler or the conversion has thrown. */
        void handlerFailed(Throwable cause);
    }

    /** The purpose for which a message is queued. */
    private enum Pass {
        WRITE,
        /** Measures pieces that the handler will send again. */
        PREVIEW,
        /** Measures buffers that are also queued for writing, and are charged only there. */
        MEASURE
    }

    private record Begin(int size, Pass pass) {}

    private record End(StatusCode code, String message) {}

    private final Owner owner;
    private final Descriptor type;
    private final LoopQueue loop;
    /** Keep-alives do not wait for the budget, or leases would expire. */
    private final boolean isUrgent;

    /** True unless the call is a stream of events or keep-alives. */
    private final boolean isBulk;

    private final ResponseMemory budget;
    private final ResponseMemory.Share memory;
    private final Queue<Object> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong unsent = new AtomicLong();
    /** The part of {@link #unsent} that is in large events, which other calls may hold too. */
    private final AtomicLong shared = new AtomicLong();

    /** The bytes that the handler has allocated but not sent yet. */
    private final AtomicLong lent = new AtomicLong();

    private final AtomicBoolean paused = new AtomicBoolean();
    private volatile boolean discarded;

    /** The bytes of the current message that the handler has yet to send. Owned by the sending thread. */
    private long missing;

    // Event loop only.
    private @Nullable ResponseJson message;
    private ByteBuffer piece = ByteBuffer.allocate(0);
    private @Nullable ByteBuf slice;
    private Pass pass = Pass.WRITE;
    private int sliceBytes;
    /** The measured length of the next message to write, or 0. */
    private long measured;

    private boolean insideMessage;
    /** True while a write is in flight, or the next turn is scheduled. */
    private boolean waiting;

    private boolean running;

    Outbox(Owner owner, CallHead head) {
        this.owner = owner;
        type = head.method().response().getDescriptorForType();
        isUrgent = head.method() == EtcdMethods.LEASE_KEEP_ALIVE;
        loop = head.exchange().connection().loop();
        isBulk = !isUrgent && !ResponseMemory.pauses(head.method().path());
        budget = head.responses();
        memory = budget.share(
                () -> unsent.get() - shared.get() + lent.get(), () -> loop.execute(owner::evicted), this::schedule);
        memory.awaitsClient(false);
    }

    // ---- the sending thread

    /** Charges a buffer that the handler is filling, until the next {@link #add}. */
    void lend(int bytes) {
        lent.addAndGet(bytes);
        memory.progress();
    }

    /** Begins a message whose bytes follow in pieces. */
    void begin(int size) {
        missing = size;
        queue.add(new Begin(size, Pass.WRITE));
    }

    /** Begins a message whose pieces are only measured. The next message must have the same bytes. */
    void preview(int size) {
        missing = size;
        queue.add(new Begin(size, Pass.PREVIEW));
    }

    /** Queues the next piece of the current message, or else a whole message. */
    @SuppressWarnings("ByteBufferBackingArray") // The array only identifies the memory.
    void add(List<ByteBuffer> parts) {
        int size = 0;
        for (ByteBuffer part : parts) {
            size = Math.addExact(size, part.remaining());
        }
        if (missing == 0) {
            if (size > SMALL_BYTES && owner.needsLength()) {
                queue.add(new Begin(size, Pass.MEASURE));
                enqueue(parts);
            }
            begin(size);
        }
        missing -= size;
        lent.set(0);
        for (ByteBuffer part : parts) {
            if (isShared(part)) {
                shared.addAndGet(part.remaining());
                memory.retain(part.array());
            }
        }
        unsent.addAndGet(size);
        enqueue(parts);
        memory.update();
    }

    private boolean isShared(ByteBuffer part) {
        return !isBulk && ResponseMemory.isShareable(part);
    }

    private void enqueue(List<ByteBuffer> parts) {
        for (ByteBuffer part : parts) {
            // Use a slice, because watchers share the buffers of an event.
            queue.add(part.slice());
        }
    }

    /** Returns true if the handler has sent only a part of the current message. */
    boolean isMessageIncomplete() {
        return missing != 0;
    }

    /** Queues the final status. */
    void end(StatusCode code, String text) {
        queue.add(new End(code, text));
    }

    // ---- any thread

    /** Makes the event loop write the queued responses. */
    void schedule() {
        loop.execute(this::run);
    }

    /** Returns true if the handler should send more. Otherwise, {@link Owner#ready} is called later. */
    boolean isReady() {
        if (hasSpace()) {
            return true;
        }
        paused.set(true);
        // Check again, because the event loop may have drained the queue before the flag was set.
        return hasSpace();
    }

    private boolean hasSpace() {
        // While many clients are slow, each long response queues only one chunk.
        long readyBytes = isBulk && budget.used() > budget.limit() / 4 ? 1 : READY_BYTES;
        return unsent.get() < readyBytes && (isUrgent || memory.mayGrow());
    }

    // ---- the event loop

    /** Returns true if the client has received only a part of a message, so that no status can follow. */
    boolean isInsideMessage() {
        return insideMessage;
    }

    /** Drops all responses, including later ones. */
    void discard() {
        discarded = true;
        queue.clear();
        piece = ByteBuffer.allocate(0);
        slice = null;
        memory.close();
    }

    /** Writes queued responses until the client applies backpressure. */
    void run() {
        if (discarded) {
            queue.clear();
        } else if (!running) {
            running = true;
            try {
                writeSlices();
                if (!discarded && paused.get() && hasSpace() && paused.getAndSet(false)) {
                    owner.ready();
                }
            } catch (RuntimeException | Error e) {
                owner.handlerFailed(e);
            } finally {
                running = false;
            }
        }
    }

    private void writeSlices() {
        while (!waiting && !discarded) {
            ResponseJson current = message;
            if (current != null && piece.hasRemaining()) {
                convert(current);
                continue;
            }
            switch (queue.poll()) {
                case ByteBuffer next -> piece = next;
                case Begin begin -> {
                    pass = begin.pass();
                    sliceBytes = begin.size() <= SMALL_BYTES ? Integer.MAX_VALUE : SLICE_BYTES;
                    message = pass == Pass.WRITE
                            ? new ResponseJson(type, begin.size())
                            : ResponseJson.measuring(type, begin.size());
                    convert(message);
                }
                case End end -> owner.finish(end.code(), end.message());
                case null, default -> {
                    return;
                }
            }
        }
    }

    private void convert(ResponseJson current) {
        ByteBuf json = slice == null
                ? Unpooled.buffer(
                        insideMessage ? Math.clamp(2L * piece.remaining(), 256, SLICE_BYTES + (8 << 10)) : 256)
                : slice;
        slice = json;
        current.convert(piece, json, sliceBytes);
        if (current.isComplete() && piece.hasRemaining()) {
            throw new IllegalStateException("the pieces of a response exceed its size");
        }
        if (!piece.hasRemaining()) {
            unsent.addAndGet(pass == Pass.MEASURE ? 0 : -piece.capacity());
            if (pass != Pass.MEASURE && isShared(piece.clear())) {
                shared.addAndGet(-piece.capacity());
                memory.release(piece.array());
            }
            piece = ByteBuffer.allocate(0);
            memory.progress();
        }
        // No budget covers an incomplete slice, so it does not wait for the handler's next piece.
        boolean isDrained = sliceBytes == SLICE_BYTES
                && json.readableBytes() >= SMALL_BYTES / 2
                && !piece.hasRemaining()
                && queue.isEmpty();
        if (current.isComplete() || json.readableBytes() >= sliceBytes || isDrained) {
            if (pass == Pass.WRITE) {
                write(json, current.isComplete());
            } else {
                measure(json, current);
            }
        }
    }

    private void measure(ByteBuf json, ResponseJson current) {
        measured += json.readableBytes();
        json.clear();
        if (current.isComplete()) {
            measured += current.omitted();
            message = null;
        } else {
            waiting = true;
            continueLater(0);
        }
    }

    private void write(ByteBuf json, boolean last) {
        boolean first = !insideMessage;
        int size = json.readableBytes();
        slice = null;
        insideMessage = !last;
        if (last) {
            message = null;
        }
        if (measured > 0 && !last) {
            owner.announce(measured);
        }
        measured = 0;
        ChannelFuture written = owner.write(json, first, last);
        if (written == null || last && written.isDone()) {
            return;
        }
        waiting = true;
        memory.awaitsClient(!written.isDone());
        unsent.addAndGet(size);
        memory.update();
        written.addListener(done -> continueLater(size));
    }

    /** Continues in a scheduled task. Unlike an ordinary task, it runs only after the loop has polled its sockets. */
    @SuppressWarnings("FutureReturnValueIgnored") // the scheduled task reports its own failures
    private void continueLater(int writtenBytes) {
        loop.eventLoop().schedule(() -> written(writtenBytes), 0, TimeUnit.NANOSECONDS);
    }

    private void written(int size) {
        waiting = false;
        memory.awaitsClient(false);
        unsent.addAndGet(-size);
        memory.progress();
        run();
    }
}
