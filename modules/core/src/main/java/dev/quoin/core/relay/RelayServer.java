package dev.quoin.core.relay;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.host.Agent;
import dev.quoin.api.internal.InProcessCall;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.StoreView;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the calls that other members relay, with the same checks, metrics and audit records as for its own clients.
 * The relay agent is the event loop of these calls, and owns the responses that have not been fetched completely.
 */
final class RelayServer implements PeerHub.RpcHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RelayServer.class);

    /** A header that keeps a call, and the calls that its handler makes, from being relayed again. */
    private static final String RELAYED = "quoin-relayed";

    private static final int MAX_RPCS = 1024;

    /** The sender fetches a large response in chunks, so that neither member holds it outside its heap budget. */
    private static final int CHUNK_BYTES = 64 << 10;

    private static final long FETCH_TIMEOUT_NANOS = 5_000_000_000L;

    private final MemberContext context;
    private final ApiHandler api;
    private final LinearizableReads reads;
    private final HeapBudget heap;
    private final BooleanSupplier isUnfit;
    private final Executor loop = this::execute;
    private final AtomicInteger rpcs = new AtomicInteger();
    private final Map<Long, RelayedCall> unfetched = new HashMap<>();
    private long lastHandle;

    RelayServer(
            MemberContext context, ApiHandler api, LinearizableReads reads, HeapBudget heap, BooleanSupplier isUnfit) {
        this.context = context;
        this.api = api;
        this.reads = reads;
        this.heap = heap;
        this.isUnfit = isUnfit;
        // A handle from before a restart must not identify another call's response.
        this.lastHandle = context.clock().wallMillis() << 16;
    }

    static boolean isRelayed(Call call) {
        return call.header(RELAYED) != null;
    }

    @Override
    public void handle(byte[] message, Completion<byte[]> done) {
        RelayedCall call = new RelayedCall(new RelayRequest(new Fields(message)), done);
        boolean hasSpace = rpcs.incrementAndGet() <= MAX_RPCS
                && (!call.request.message().hasRemaining() || call.admit(message.length));
        if (hasSpace && !isUnfit.getAsBoolean()) {
            execute(call::begin);
        } else {
            call.end(RelayReply.DECLINED);
        }
    }

    /** Runs a task as a transport's event loop does: its failure must not end the process. */
    private void execute(Runnable task) {
        context.agent().offer(() -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.error("a relayed request failed unexpectedly", e);
            }
        });
    }

    /**
     * The sender vouches for the client's certificate, so it must be a current member with its recorded data directory.
     */
    private boolean isFromMember(RelayRequest request) {
        try (StoreView view = context.store().openView()) {
            return request.directoryId() != 0
                    && request.directoryId() == ClusterTable.directoryId(view.backend(), request.sender());
        } catch (StorageException e) {
            return false;
        }
    }

    private long applied() {
        return context.store().backend().appliedIndex();
    }

    private final class RelayedCall extends InProcessCall {
        private final RelayRequest request;
        private final Completion<byte[]> done;
        private final HeapBudget.Reservation memory = heap.newReservation();
        private final AtomicBoolean closed = new AtomicBoolean();
        private volatile boolean tooLarge;
        private ByteBuffer response = ByteBuffer.allocate(0);
        private Agent.@Nullable Timer expiry;

        RelayedCall(RelayRequest request, Completion<byte[]> done) {
            super(request.method());
            this.request = request;
            this.done = done;
        }

        void begin() {
            if (!isFromMember(request)) {
                end(RelayReply.DECLINED);
            } else if (request.handle() != 0) {
                RelayedCall owner = unfetched.get(request.handle());
                end(
                        owner == null || owner.request.sender() != request.sender()
                                ? RelayReply.DECLINED
                                : owner.nextChunk(request.handle()));
            } else if (method().isEmpty()) {
                end(RelayReply.at(applied()));
            } else if (request.needsBarrier()) {
                reads.barrier(Priority.NORMAL, () -> execute(this::serve), error -> end(RelayReply.DECLINED));
            } else {
                serve();
            }
        }

        private void serve() {
            if (api.method(method()) instanceof ApiMethod.Unary unary) {
                unary.handler().handle(this, request.message());
            } else {
                end(RelayReply.DECLINED);
            }
        }

        @Override
        protected boolean admit(int bytes) {
            try {
                memory.reserve(bytes);
            } catch (RequestException e) {
                tooLarge = true;
            }
            return !tooLarge;
        }

        @Override
        public void send(ByteBuffer message) {
            memory.close();
            if (message.remaining() <= CHUNK_BYTES || admit(message.remaining())) {
                response = message.slice();
            }
        }

        @Override
        public void close(StatusCode code, String text) {
            if (closed.compareAndSet(false, true)) {
                execute(() -> finish(code, text));
            }
        }

        private void finish(StatusCode code, String text) {
            if (tooLarge) {
                end(new RelayReply(applied(), StatusCode.OK, "", Integer.MAX_VALUE, 0, ByteBuffer.allocate(0)));
            } else if (code != StatusCode.OK) {
                end(new RelayReply(applied(), code, text, 0, 0, ByteBuffer.allocate(0)));
            } else {
                respond(nextChunk(++lastHandle));
            }
        }

        private RelayReply nextChunk(long handle) {
            ByteBuffer chunk = response.slice(response.position(), Math.min(response.remaining(), CHUNK_BYTES));
            response.position(response.position() + chunk.remaining());
            if (expiry != null) {
                expiry.cancel();
            }
            if (response.hasRemaining()) {
                unfetched.put(handle, this);
                expiry = context.agent().schedule(FETCH_TIMEOUT_NANOS, () -> discard(handle));
            }
            RelayReply reply = new RelayReply(applied(), StatusCode.OK, "", response.limit(), handle, chunk);
            if (!response.hasRemaining()) {
                discard(handle);
            }
            return reply;
        }

        private void discard(long handle) {
            unfetched.remove(handle);
            // A canceled timer may still refer to this call.
            response = ByteBuffer.allocate(0);
            memory.close();
        }

        void end(RelayReply reply) {
            memory.close();
            respond(reply);
        }

        private void respond(RelayReply reply) {
            rpcs.decrementAndGet();
            done.done(reply.encode());
        }

        @Override
        public @Nullable String header(String name) {
            return name.equals(RELAYED) ? "true" : request.header(name);
        }

        @Override
        public String remoteAddress() {
            return request.address();
        }

        @Override
        public Identity identity() {
            return request.identity();
        }

        @Override
        public Executor loop() {
            return loop;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void request(int messages) {
            // Only unary calls are relayed.
        }

        @Override
        public boolean isCancelled() {
            return tooLarge;
        }
    }
}
