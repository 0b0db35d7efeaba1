package dev.quoin.transport.grpc.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The message buffers that a call has lent to its handler. Small messages use heap memory, which is cheap to
 * garbage-collect. Sending a small message copies it into the output, behind the frame header. Larger messages use
 * pooled direct memory that has space for the gRPC prefix, and they go to the socket without a copy.
 *
 * <p>Confined to the thread that uses the call.
 */
final class MessageMemory {
    /** The size of the prefix of each message: a compression flag and the length. */
    static final int PREFIX = 5;

    /** Up to this size, copying is cheaper than passing a pooled buffer through the channel. */
    static final int SMALL = 4096;

    /** Reclaims pooled memory that was never sent. */
    private static final Cleaner CLEANER = Cleaner.create(
            task -> Thread.ofPlatform().name("message-memory").daemon().unstarted(task));

    private @Nullable Loan first;
    private @Nullable Loan last;

    ByteBuffer allocate(ChunkPool chunks, ByteBufAllocator allocator, int size) {
        if (size <= SMALL) {
            return ByteBuffer.allocate(size);
        }
        ByteBuf memory = chunks.lend(allocator, PREFIX + size);
        ByteBuffer view = memory.nioBuffer(PREFIX, size).slice();
        Loan loan = new Loan(view, memory);
        if (last == null) {
            first = loan;
        } else {
            last.next = loan;
        }
        last = loan;
        return view;
    }

    /**
     * Returns the pooled memory that backs {@code view}, and transfers its ownership to the caller. Returns null if
     * {@code view} is not a pooled buffer that this object allocated. The result's reader index corresponds to the
     * position of {@code view}. The result has space for the prefix before that index.
     */
    @Nullable
    ByteBuf take(ByteBuffer view) {
        Loan before = null;
        for (Loan loan = first; loan != null; before = loan, loan = loan.next) {
            if (loan.view == view) {
                unlink(before, loan);
                ByteBuf memory = loan.take();
                memory.setIndex(PREFIX + view.position(), PREFIX + view.limit());
                return memory;
            }
        }
        return null;
    }

    /** Releases the buffers that were lent and not taken. They must no longer be in use. */
    void release() {
        for (Loan loan = first; loan != null; loan = loan.next) {
            loan.take().release();
        }
        first = null;
        last = null;
    }

    private void unlink(@Nullable Loan before, Loan loan) {
        if (before == null) {
            first = loan.next;
        } else {
            before.next = loan.next;
        }
        if (last == loan) {
            last = before;
        }
    }

    private static final class Loan {
        final ByteBuffer view;
        private final Return back;
        private final Cleaner.Cleanable cleanable;

        @Nullable
        Loan next;

        Loan(ByteBuffer view, ByteBuf memory) {
            this.view = view;
            back = new Return(memory);
            cleanable = CLEANER.register(view, back);
        }

        ByteBuf take() {
            back.done.set(true);
            cleanable.clean();
            return back.memory;
        }
    }

    /** The cleanup action. It must not reference the view, or the view would never become unreachable. */
    private static final class Return implements Runnable {
        final ByteBuf memory;
        final AtomicBoolean done = new AtomicBoolean();

        Return(ByteBuf memory) {
            this.memory = memory;
        }

        @Override
        public void run() {
            if (done.compareAndSet(false, true)) {
                memory.release();
            }
        }
    }
}
