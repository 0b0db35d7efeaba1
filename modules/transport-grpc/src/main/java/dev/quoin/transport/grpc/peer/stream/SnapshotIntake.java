package dev.quoin.transport.grpc.peer.stream;

import dev.quoin.api.peer.PeerHandler.SnapshotReceiver;
import io.netty.channel.Channel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Receives snapshots, each on its own writer thread. Reading from the network pauses while that thread writes, so
 * memory use is small regardless of the snapshot size.
 */
public final class SnapshotIntake implements AutoCloseable {
    private static final int MAX_AT_ONCE = 2;
    /**
     * The capacity of the queue of snapshot parts. Each part is one message. Only one frame is read at a time, but a
     * single frame can contain many messages.
     */
    private static final int MAX_PARTS = 1 << 16;

    private static final byte[] END = new byte[0];
    private static final byte[] BROKEN = new byte[0];

    private final ThreadPoolExecutor threads;

    /** Begins to receive a snapshot. */
    @FunctionalInterface
    public interface Opener {
        /**
         * Opens the receiver for a snapshot.
         *
         * @param message the message that precedes the snapshot data
         */
        SnapshotReceiver open(byte[] message) throws IOException;
    }

    /** Receives the outcome of a transfer, on the snapshot's thread. */
    @FunctionalInterface
    public interface Ending {
        /**
         * Reports the outcome.
         *
         * @param error the error message, or null if the whole snapshot was accepted
         */
        void ended(@Nullable String error);
    }

    public SnapshotIntake() {
        AtomicInteger next = new AtomicInteger();
        threads = new ThreadPoolExecutor(
                0,
                MAX_AT_ONCE,
                1,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                task -> new Thread(task, "peer-snapshot-in-" + next.getAndIncrement()));
    }

    /**
     * Starts receiving a snapshot from a channel. From then on, the channel is read only when the writer thread needs
     * more data.
     *
     * @throws IOException if too many snapshots are being received
     */
    public Transfer begin(Channel stream, Opener opener, Ending ending) throws IOException {
        Transfer transfer = new Transfer(stream, opener, ending);
        try {
            threads.execute(transfer);
        } catch (RejectedExecutionException e) {
            throw new IOException("too many snapshots are being received", e);
        } catch (OutOfMemoryError e) {
            // The process has reached its limit on threads.
            throw new IOException(e.getMessage(), e);
        }
        stream.config().setAutoRead(false);
        stream.read();
        return transfer;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** One inbound snapshot. Its methods other than {@code run} are called on the channel's event loop. */
    public static final class Transfer implements Runnable {
        private final Channel stream;
        private final Opener opener;
        private final Ending ending;
        private final ArrayBlockingQueue<byte[]> parts = new ArrayBlockingQueue<>(MAX_PARTS);
        private @Nullable SnapshotReceiver receiver;
        private volatile boolean hungry;

        private Transfer(Channel stream, Opener opener, Ending ending) {
            this.stream = stream;
            this.opener = opener;
            this.ending = ending;
        }

        /** Queues a part. The first part is the message, and the others are snapshot data. */
        public void part(byte[] part) {
            // Skip empty parts: they carry no data, and the END and BROKEN sentinels are also empty arrays.
            if (part.length > 0) {
                parts.add(part);
            }
        }

        /**
         * Called after the available input has been delivered. If the writer thread is still waiting for a part of the
         * snapshot, requests another read. A part usually takes several network reads to arrive.
         */
        public void pause() {
            if (hungry && parts.isEmpty()) {
                stream.read();
            }
        }

        /** Reports that the peer has finished sending. */
        public void finished() {
            parts.add(END);
        }

        /** Reports that the stream broke. */
        public void broken() {
            parts.add(BROKEN);
        }

        @Override
        public void run() {
            try {
                receive();
                ending.ended(null);
            } catch (IOException | RuntimeException e) {
                giveUp();
                ending.ended(String.valueOf(e.getMessage()));
            } catch (InterruptedException e) {
                giveUp();
                stream.close();
            }
        }

        private void receive() throws IOException, InterruptedException {
            while (true) {
                byte[] part = parts.poll();
                if (part == null) {
                    hungry = true;
                    stream.read();
                    part = parts.take();
                    hungry = false;
                }
                if (part == BROKEN) {
                    throw new IOException("the stream broke");
                }
                if (part == END) {
                    Objects.requireNonNull(receiver, "a snapshot without a message")
                            .end();
                    return;
                }
                if (receiver == null) {
                    receiver = opener.open(part);
                } else {
                    receiver.part(ByteBuffer.wrap(part));
                }
            }
        }

        private void giveUp() {
            if (receiver != null) {
                receiver.broken();
            }
        }
    }
}
