package dev.quoin.transport.grpc.client;

import dev.quoin.api.transport.HeldRequest;
import dev.quoin.net.loop.DeadlineWheel;
import dev.quoin.transport.grpc.http2.Http2Connection;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Applies backpressure to the unary requests of one connection, in three steps.
 *
 * <ol>
 *   <li>A large request must get a grant (a memory reservation) from {@link RequestMemory} before its stream window is
 *       extended. The window then covers the whole request.
 *   <li>While requests wait for grants, the initial stream window is reduced. Flow control then holds large requests
 *       back at the client, while small requests, pings and streaming calls continue.
 *   <li>If memory still becomes scarce, because of many connections or many small requests, the server pauses reading
 *       from the connection.
 * </ol>
 *
 * <p>Invariant: reading pauses only while both of these conditions hold. First, every granted request has fully
 * arrived. Second, the connection is waiting for a grant or for the release of a held request. Neither event needs
 * input from this connection, so every pause ends. If a client stops sending a granted request, the grant is revoked,
 * so that it cannot block other clients.
 *
 * <p>Owned by the connection's event loop.
 */
final class Intake {

    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The minimum number of bytes of a granted request that must arrive between two checks. If fewer bytes arrive, the
     * grant is revoked.
     */
    private static final int MIN_PROGRESS = 16 << 10;

    /** The estimated memory of a call whose request is held, without the message. */
    private static final int CALL_OVERHEAD = 512;

    private final Http2Connection connection;
    private final RequestMemory memory;
    private final SequencedSet<Transfer> waiting = new LinkedHashSet<>();
    private final SequencedSet<Transfer> granted = new LinkedHashSet<>();
    private long grantedBytes;
    private long bufferedBytes;
    private int heldRequests;

    /**
     * True while this connection has a reservation queued in the port's {@link RequestMemory}. Each connection queues
     * at most one, so connections are served in turn.
     */
    private boolean claiming;

    private boolean waitedSinceCheck;
    private DeadlineWheel.@Nullable Entry nextCheck;

    /** A large request that has begun to arrive. */
    static final class Transfer {
        private final UnaryCall call;
        private final int size;
        private int received;
        private int receivedAtCheck;

        private Transfer(UnaryCall call, int size) {
            this.call = call;
            this.size = size;
        }
    }

    Intake(Http2Connection connection, RequestMemory memory) {
        this.connection = connection;
        this.memory = memory;
    }

    /**
     * Queues a request to wait for a grant. The caller must then call {@link #progress} as bytes arrive, and finally
     * {@link #end}.
     */
    Transfer begin(UnaryCall call, int size) {
        Transfer transfer = new Transfer(call, size);
        waiting.addLast(transfer);
        grantWaiting();
        if (!waiting.isEmpty()) {
            waitedSinceCheck = true;
            connection.narrowStreamWindows(true);
        }
        scheduleCheck();
        return transfer;
    }

    void progress(Transfer transfer, int received) {
        addBuffered(received - transfer.received);
        transfer.received = received;
        updatePause();
    }

    /** Forgets a request that is complete or whose call has ended. */
    void end(Transfer transfer) {
        addBuffered(-transfer.received);
        waiting.remove(transfer);
        revoke(transfer);
        grantWaiting();
    }

    private void revoke(Transfer transfer) {
        if (granted.remove(transfer)) {
            grantedBytes -= transfer.size;
            memory.release(transfer.size);
        }
    }

    private void grantWaiting() {
        while (!claiming && !waiting.isEmpty() && grantedBytes < memory.connectionLimit()) {
            Transfer first = waiting.getFirst();
            if (memory.reserve(first.size, () -> connection.loop().execute(() -> claimGranted(first)))) {
                grant(first);
            } else {
                claiming = true;
            }
        }
        updatePause();
    }

    private void claimGranted(Transfer transfer) {
        claiming = false;
        if (waiting.contains(transfer)) {
            grant(transfer);
        } else {
            memory.release(transfer.size);
        }
        grantWaiting();
    }

    private void grant(Transfer transfer) {
        waiting.remove(transfer);
        granted.add(transfer);
        grantedBytes += transfer.size;
        // Exempt this grant from the next progress check, which may run immediately.
        transfer.receivedAtCheck = -MIN_PROGRESS;
        transfer.call.granted(transfer.size);
    }

    /** Copies a complete request, or returns null if the limits of the connection or the port do not allow it. */
    @Nullable
    HeldRequest hold(ByteBuffer request) {
        int length = request.remaining();
        int size = length + CALL_OVERHEAD;
        if (!connection.hold(size)) {
            connection.hold(-size);
            return null;
        }
        ByteBuf copy = connection.channel().alloc().directBuffer(length, length).writeBytes(request.duplicate());
        ByteBuffer message = copy.nioBuffer();
        heldRequests++;
        memory.force(size);
        addBuffered(size);
        updatePause();
        return new HeldRequest() {
            @Override
            public ByteBuffer message() {
                return message;
            }

            @Override
            public void release() {
                connection.loop().execute(() -> released(copy, size));
            }
        };
    }

    private void released(ByteBuf copy, int size) {
        copy.release();
        heldRequests--;
        connection.hold(-size);
        addBuffered(-size);
        memory.release(size);
        updatePause();
    }

    private void addBuffered(long bytes) {
        bufferedBytes += bytes;
        memory.addBuffered(bytes);
    }

    private void updatePause() {
        boolean scarce = memory.isScarce()
                || bufferedBytes
                        > RequestMemory.pauseThreshold(connection.options().maxHeldBytes());
        connection.pauseReading(scarce && granted.isEmpty() && (claiming || heldRequests > 0));
    }

    private void scheduleCheck() {
        if (nextCheck == null) {
            nextCheck = connection.loop().deadlines().add(System.nanoTime() + CHECK_NANOS, this::check);
        }
    }

    private void check() {
        nextCheck = null;
        List<Transfer> stalled = new ArrayList<>();
        for (Transfer transfer : granted) {
            if (transfer.received - transfer.receivedAtCheck < MIN_PROGRESS) {
                stalled.add(transfer);
            }
            transfer.receivedAtCheck = transfer.received;
        }
        stalled.forEach(this::revoke);
        grantWaiting();
        boolean congested = waitedSinceCheck || !waiting.isEmpty();
        waitedSinceCheck = false;
        connection.narrowStreamWindows(congested);
        if (congested || !granted.isEmpty()) {
            scheduleCheck();
        }
    }
}
