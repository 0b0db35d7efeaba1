package dev.quoin.core.maintenance;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.store.DeletionSize;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Refuses deletions that need more disk space than this member or a majority of the voters has. A deletion copies the
 * values to the history, and a committed deletion that does not fit blocks the apply thread until space is added.
 * Thread-safe.
 *
 * <p>Each method is called on the call's event loop. It either fails the call, or passes the request to {@code then} on
 * that loop. The request buffers are valid only during the respective calls.
 */
public final class DeletionSpace {
    /** Deletions up to this size use the backend's reserve, so that a full volume can be emptied in parts. */
    private static final long ALWAYS_ALLOWED_BYTES = 4 << 20;
    /** The limit on the heap for the requests whose measurement takes several turns of an event loop. */
    private static final long MAX_WAITING_BYTES = 8 << 20;
    /** The heap that such a request takes in addition to its content. */
    private static final long WAITING_OVERHEAD = 1 << 10;

    private final Store store;
    /** The size of recently admitted deletions, which {@link #room} may not reflect yet. */
    private final AtomicLong admitted = new AtomicLong();

    private final AtomicLong waitingBytes = new AtomicLong();
    private volatile long room = Long.MAX_VALUE;
    /** True if a deletion of all keys would fit, so that no deletion has to be measured. */
    private volatile boolean isAmple = true;

    DeletionSpace(Store store) {
        this.store = store;
    }

    /** Sets the free space. Called by one thread, several times a second. */
    void poll(long freeBytes) {
        room = freeBytes;
        isAmple = DeletionSize.upperBound(store.inUseBytes()) <= room;
        if (!store.isApplyingLargeRequest()) {
            admitted.updateAndGet(bytes -> bytes / 2);
        }
    }

    public void deleteRange(Call call, DeleteRangeRequest deletion, ByteBuffer request, Consumer<ByteBuffer> then) {
        if (isAmple || deletion.getRangeEnd().isEmpty()) {
            then.accept(request);
        } else {
            admit(call, DeletionSize.ofRanges(List.of(range(deletion))), request, then);
        }
    }

    /** Counts the deletions of both branches, because the outcome of the comparisons is not known yet. */
    public void txn(Call call, TxnRequest txn, ByteBuffer request, Consumer<ByteBuffer> then) {
        List<KeyRange> ranges = isAmple ? List.of() : addDeletions(txn, new ArrayList<>());
        if (ranges.isEmpty() || (ranges.size() == 1 && ranges.getFirst().single())) {
            then.accept(request);
        } else {
            admit(call, DeletionSize.ofRanges(ranges), request, then);
        }
    }

    public void revoke(Call call, long lease, ByteBuffer request, Consumer<ByteBuffer> then) {
        if (isAmple) {
            then.accept(request);
        } else {
            admit(call, DeletionSize.ofLease(lease), request, then);
        }
    }

    private static List<KeyRange> addDeletions(TxnRequest txn, List<KeyRange> ranges) {
        for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
            for (RequestOp op : branch) {
                if (op.hasRequestDeleteRange()) {
                    ranges.add(range(op.getRequestDeleteRange()));
                } else if (op.hasRequestTxn()) {
                    addDeletions(op.getRequestTxn(), ranges);
                }
            }
        }
        return ranges;
    }

    private static KeyRange range(DeleteRangeRequest deletion) {
        return KeyRange.of(
                deletion.getKey().toByteArray(), deletion.getRangeEnd().toByteArray());
    }

    private void admit(Call call, DeletionSize size, ByteBuffer request, Consumer<ByteBuffer> then) {
        if (measureSlice(size)) {
            decide(call, size, request, then);
            return;
        }
        // The request is kept in up to three forms: encoded, parsed and as key ranges.
        long charge = 3L * request.remaining() + WAITING_OVERHEAD;
        if (waitingBytes.getAndAdd(charge) > MAX_WAITING_BYTES) {
            waitingBytes.addAndGet(-charge);
            CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
            return;
        }
        ByteBuffer copy = ByteBuffer.allocate(request.remaining())
                .put(request.duplicate())
                .flip();
        call.loop().execute(() -> resume(call, size, copy, then, charge));
    }

    private void resume(Call call, DeletionSize size, ByteBuffer request, Consumer<ByteBuffer> then, long charge) {
        try {
            if (call.isCancelled()) {
                call.close(StatusCode.CANCELLED, "");
            } else if (measureSlice(size)) {
                decide(call, size, request, then);
            } else {
                call.loop().execute(() -> resume(call, size, request, then, charge));
                return;
            }
        } catch (RuntimeException e) {
            CallResponses.fail(call, e);
        }
        waitingBytes.addAndGet(-charge);
    }

    /** Returns true if the measurement is complete, or has shown that the deletion does not fit. */
    private boolean measureSlice(DeletionSize size) {
        try (StoreView view = store.openView()) {
            return size.measureSlice(view) || !fits(size, allowedBytes());
        }
    }

    private void decide(Call call, DeletionSize size, ByteBuffer request, Consumer<ByteBuffer> then) {
        long allowed;
        boolean accepted;
        synchronized (admitted) {
            allowed = allowedBytes();
            accepted = size.isComplete() && fits(size, allowed);
            admitted.addAndGet(accepted ? size.bytes() : 0);
        }
        if (accepted) {
            then.accept(request);
            return;
        }
        String text = EtcdError.NO_SPACE.text() + ": the deletion needs more than the " + (allowed >> 20)
                + " MiB of disk space that it may use, because deleted values are kept until a compaction;"
                + " delete fewer keys at a time, and compact after each part";
        call.fail(CallResponses.code(EtcdError.NO_SPACE), text);
    }

    private static boolean fits(DeletionSize size, long allowed) {
        return size.bytes() <= allowed || size.keys() <= 1;
    }

    private long allowedBytes() {
        return Math.max(ALWAYS_ALLOWED_BYTES, room - admitted.get());
    }
}
