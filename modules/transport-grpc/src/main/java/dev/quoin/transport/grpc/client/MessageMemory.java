package dev.quoin.transport.grpc.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The message buffers that a call has lent to its handler. Small messages use heap memory: they are copied after the
 * frame header when sent, and are cheap to collect. Larger ones use pooled direct memory with space for the gRPC
 * prefix, and go to the socket without a copy.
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
     * Takes the pooled memory that backs a buffer allocated here, or returns null for any other buffer. The reader
     * index is at the buffer's position, with space for the prefix before it.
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
