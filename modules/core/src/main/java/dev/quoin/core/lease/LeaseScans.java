package dev.quoin.core.lease;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.kv.RangeRead;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.read.PacedStream;
import dev.quoin.core.read.Readers;
import dev.quoin.core.response.CallQueue;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.LeaseKeys;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.Wire;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.LeaseStatus;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Builds the responses whose size grows with the data: the list of leases, and the keys of a lease.
 *
 * <p>One reader thread builds these responses one at a time, so that heap use does not grow with the number of
 * concurrent requests. Responses to clients are encoded into the transport's memory, which has its own limit.
 */
public final class LeaseScans {
    /** The maximum response size for which the event loop lists the keys of a lease itself. */
    private static final int MAX_LOOP_BYTES = 8 << 10;
    /** The maximum size of a response to a peer. Such a response is built as a single array on the heap. */
    private static final int MAX_PEER_BYTES = 8 << 20;

    /** The size above which the keys of a lease are streamed. */
    private static final int MAX_BUFFERED_BYTES = 1 << 20;

    private static final int CHUNK_BYTES = 240 << 10;
    private static final long RETRY_NANOS = 20_000_000L;
    /** Limits the wait for the transport's memory, which stalled clients can hold until another response needs it. */
    private static final int MAX_PAUSES = 50;

    private final Store store;
    private final ResponseHeaders headers;
    private final Lessor lessor;
    private final Readers reader;
    private final CallQueue queue;

    /** Decides whether a caller may see a response. Its methods throw {@link RequestException} to refuse. */
    public interface Permission {
        /** Returns false if the caller may read every key. */
        boolean isRestricted();

        /** Checks one key. */
        void requireRead(byte[] key);

        /** Checks that the auth rules have not changed. Called before keys are sent. */
        void requireUnchanged();
    }

    public LeaseScans(LocalState state, Lessor lessor, CallQueue.Limits limits) {
        this.store = state.store();
        this.headers = state.headers();
        this.lessor = lessor;
        this.reader = lessor.reader();
        this.queue = new CallQueue(limits, 1, reader::offer);
    }

    /**
     * Responds with all leases, ordered by expiry time, earliest first. The caller must be allowed to read all leased
     * keys.
     */
    public void list(Call call, Permission permission) {
        int pauses = lessor.heapBytes() > MAX_BUFFERED_BYTES ? MAX_PAUSES : 0;
        queue.acquire(call, 0, permit -> whenReady(call, permit, pauses, () -> sendList(call, permission)));
    }

    private boolean sendList(Call call, Permission permission) {
        try (StoreView view = openOnReader()) {
            if (permission.isRestricted()) {
                LeaseKeys.forEachLeased(view.backend(), key -> {
                    requireWanted(call);
                    permission.requireRead(key);
                    return true;
                });
            }
            long[] ids = Lessor.list(view, lessor);
            Response response = new Response(call);
            response.buffer.message(LeaseLeasesResponse.HEADER_FIELD_NUMBER, headers.encode(view.revision()));
            for (long id : ids) {
                int size = Wire.varintFieldSize(LeaseStatus.ID_FIELD_NUMBER, id);
                response.buffer
                        .begin(LeaseLeasesResponse.LEASES_FIELD_NUMBER, size)
                        .varint(LeaseStatus.ID_FIELD_NUMBER, id);
                response.flushIfFull();
            }
            response.send();
            return true;
        }
    }

    /**
     * Checks every key of a lease, on a reader thread if there are many. Called on the call's event loop.
     *
     * @param check throws {@link RequestException} to end the call
     * @param passed runs on the event loop if all keys pass
     */
    public void checkKeys(Call call, long id, Consumer<byte[]> check, Runnable passed) {
        Predicate<byte[]> visitor = key -> {
            check.accept(key);
            return true;
        };
        boolean checked;
        try (StoreView view = store.openView()) {
            // This view may show a large request that is only partly applied. That is accepted here, because renewals
            // must not wait for the large request. Keys that the large request has already deleted need no permission
            // check.
            checked = fewKeys(view, id) && LeaseKeys.forEach(view.backend(), id, visitor);
        }
        if (checked) {
            passed.run();
        } else {
            queue.submit(call, 0, () -> {
                try (StoreView view = store.openView()) {
                    LeaseKeys.forEach(view.backend(), id, visitor);
                }
                call.loop().execute(passed);
            });
        }
    }

    /**
     * Completes the leader's response with the lease's keys, and sends the response. The keys are read from this
     * member's store. Runs on the call's event loop.
     */
    void sendWithKeys(Call call, LeaseTimeToLiveResponse time, Permission permission) {
        try (StoreView view = store.openView()) {
            if (view.isHead(view.revision()) && fewKeys(view, time.getID())) {
                sendWithKeys(call, view, time, permission);
                return;
            }
        }
        queue.acquire(
                call, 0, permit -> whenReady(call, permit, MAX_PAUSES, () -> sendWithManyKeys(call, time, permission)));
    }

    /** Returns false if long reads hold all views. Stalled clients lose theirs soon. */
    private boolean sendWithManyKeys(Call call, LeaseTimeToLiveResponse time, Permission permission) {
        StoreView view = openOnReader();
        boolean isStreamed = false;
        try {
            long bytes = checkedKeyBytes(call, view, time, permission);
            boolean isLarge = bytes > store.tuning().chunkBytes(MAX_BUFFERED_BYTES);
            if (isLarge && !view.holdForClient(store.clientViews())) {
                return false;
            }
            isStreamed = isLarge && stream(call, view, time, bytes);
            if (!isStreamed) {
                sendWithKeys(call, view, time, permission);
            }
            return true;
        } finally {
            if (!isStreamed) {
                view.close();
            }
        }
    }

    private long checkedKeyBytes(Call call, StoreView view, LeaseTimeToLiveResponse time, Permission permission) {
        long[] bytes = {0};
        boolean restricted = permission.isRestricted();
        LeaseKeys.forEach(view.backend(), time.getID(), key -> {
            requireWanted(call);
            if (restricted) {
                permission.requireRead(key);
            }
            bytes[0] += Wire.lengthFieldSize(LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER, key.length);
            return true;
        });
        permission.requireUnchanged();
        return bytes[0];
    }

    /** Returns true if the transport takes the response in pieces. The stream then owns the view. */
    private boolean stream(Call call, StoreView view, LeaseTimeToLiveResponse time, long bytes) {
        byte[] head = encodedHead(view, time);
        RangeRead.requireWithinMessageLimit(head.length + bytes);
        KeyPieces keys = new KeyPieces(call, view, time.getID(), bytes);
        PacedStream stream = new PacedStream(call, reader);
        if (!call.sendInPieces((int) (head.length + bytes), stream)) {
            return false;
        }
        call.send(ByteBuffer.wrap(head));
        view.awaitClient();
        stream.begin(keys);
        return true;
    }

    private byte[] encodedHead(StoreView view, LeaseTimeToLiveResponse time) {
        return head(view, time)
                .setHeader(headers.message(view.revision()))
                .build()
                .toByteArray();
    }

    private void sendWithKeys(Call call, StoreView view, LeaseTimeToLiveResponse time, Permission permission) {
        Response response = new Response(call);
        byte[] head = encodedHead(view, time);
        response.buffer.append(head, 0, head.length);
        boolean restricted = permission.isRestricted();
        LeaseKeys.forEach(view.backend(), time.getID(), key -> {
            if (restricted) {
                permission.requireRead(key);
            }
            response.buffer.message(LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER, key);
            response.flushIfFull();
            return true;
        });
        permission.requireUnchanged();
        response.send();
    }

    /**
     * Adds the lease's keys to a response for a peer. Some peers, such as etcd members, ask the leader for the keys
     * instead of reading them from their own store.
     */
    void replyWithKeys(LeaseTimeToLiveResponse time, Completion<byte[]> reply) {
        if (!reader.offer(() -> replyWithKeysOnReader(time, reply))) {
            reply.failed(new ClusterException(Reason.OVERLOADED, "too many lease scans are pending"));
        }
    }

    private void replyWithKeysOnReader(LeaseTimeToLiveResponse time, Completion<byte[]> reply) {
        WireBuffer response = new WireBuffer(0);
        boolean complete;
        try (StoreView view = openOnReader()) {
            byte[] head = head(view, time).build().toByteArray();
            response.append(head, 0, head.length);
            complete = LeaseKeys.forEach(view.backend(), time.getID(), key -> {
                response.message(LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER, key);
                return response.size() <= MAX_PEER_BYTES;
            });
        } catch (StorageException e) {
            reply.failed(new ClusterException(Reason.OVERLOADED, "cannot read the keys of the lease", e));
            return;
        }
        if (complete) {
            reply.done(response.finish());
        } else {
            reply.failed(new ClusterException(Reason.OVERLOADED, "the lease has too many keys; ask the leader"));
        }
    }

    /**
     * Returns the response fields that precede the keys. Reports a TTL of -1 if the lease has been revoked since the
     * leader read its remaining time.
     */
    private static LeaseTimeToLiveResponse.Builder head(StoreView view, LeaseTimeToLiveResponse time) {
        return LeaseTable.find(view.backend(), time.getID()) == null
                ? LeaseTimeToLiveResponse.newBuilder().setID(time.getID()).setTTL(-1)
                : time.toBuilder();
    }

    private static boolean fewKeys(StoreView view, long id) {
        int[] bytes = {0};
        return LeaseKeys.forEach(view.backend(), id, key -> {
            bytes[0] += Wire.lengthFieldSize(LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER, key.length);
            return bytes[0] <= view.tuning().chunkBytes(MAX_LOOP_BYTES);
        });
    }

    /** Waits for the transport's memory, and then repeats a scan until it returns true. Later calls wait meanwhile. */
    private void whenReady(Call call, Permit permit, int pauses, BooleanSupplier scan) {
        try {
            requireWanted(call);
            // The JSON gateway is never ready for a whole response, however much memory it has.
            boolean isMemoryLow = !call.isReady() && call.header("grpcgateway-accept") == null;
            if ((pauses > 0 && isMemoryLow) || !scan.getAsBoolean()) {
                lessor.readLater(RETRY_NANOS, () -> whenReady(call, permit, pauses - 1, scan));
                return;
            }
        } catch (RuntimeException e) {
            // Failing a cancelled call also frees its transport buffers.
            CallResponses.fail(call, e);
        }
        permit.close();
    }

    /**
     * Opens a view in which no request is partly applied. Such a view is needed because the index from leases to keys
     * has no history: in any other view, the index would expose the changes of a partly applied request. May block.
     */
    private StoreView openOnReader() {
        StoreView view = store.openView();
        if (view.isHead(view.revision())) {
            return view;
        }
        view.close();
        return store.pin().view();
    }

    /** Stops a scan if the client has left, the transport is out of memory, or the member is stopping. */
    private void requireWanted(Call call) {
        if (call.isCancelled()) {
            throw CallResponses.refusal(StatusCode.CANCELLED, "");
        }
        if (reader.isClosing()) {
            throw new RequestException(EtcdError.STOPPED);
        }
    }

    /** A response that is encoded into a small heap buffer and copied to the transport's memory, chunk by chunk. */
    private final class Response {
        private final Call call;
        private final WireBuffer buffer = new WireBuffer(256);
        private final List<ByteBuffer> chunks = new ArrayList<>();

        Response(Call call) {
            this.call = call;
        }

        void flushIfFull() {
            if (buffer.size() >= store.tuning().chunkBytes(CHUNK_BYTES)) {
                flush();
                requireWanted(call);
            }
        }

        void send() {
            if (buffer.size() > 0) {
                flush();
            }
            call.send(chunks);
            call.close(StatusCode.OK, "");
        }

        private void flush() {
            ByteBuffer chunk = call.allocate(buffer.size());
            buffer.writeTo(chunk);
            chunks.add(chunk.flip());
            buffer.clear();
        }
    }
}
