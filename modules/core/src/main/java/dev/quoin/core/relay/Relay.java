package dev.quoin.core.relay;

import dev.quoin.api.consensus.Priority;
import dev.quoin.api.host.Meters;
import dev.quoin.api.internal.RareBranch;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.ListenUrl;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.auth.rules.CallKind;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.health.Condition;
import dev.quoin.core.health.MemberHealth;
import dev.quoin.core.health.PeerProgress;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.peer.StatusRpc;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.LimitCodes;
import dev.quoin.protocol.error.EtcdError;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Serves clients through the leader while this member's disk hangs or is full. Client libraries keep using every
 * connected member, and do not retry writes, so refusing their requests would fail a share of all writes. Events are
 * not relayed, so this ends when the member is stuck. A client must not keep a lock or its leadership through a member
 * that shows it no events.
 *
 * <p>A write is sent to the leader at most once. A call returns to this member's handler only if it is a read, or if it
 * certainly had no effect. The public methods are thread-safe; the queue is owned by the relay agent.
 */
public final class Relay {
    /** The size of the agent's inbox. It has space for the tasks of all calls that this member relays and serves. */
    public static final int INBOX = 1 << 14;

    /** A request header that keeps a call from being relayed. */
    public static final String LOCAL_ONLY = "quoin-local-only";

    private static final int MAX_CALLS = 8192;
    private static final int MAX_IN_FLIGHT = 64;
    private static final int CALL_BYTES = 512;

    /** The number of election timeouts after which a waiting call returns to this member's handler. */
    private static final int MAX_WAIT_TIMEOUTS = 3;

    private static final String TOO_LARGE =
            "etcdserver: the request was applied, but its response is too large to relay; read the keys with a range request instead";

    private final MemberContext context;
    private final MemberInfo member;
    private final PeerHub peers;
    private final StatusRpc status;
    private final MemberHealth health;
    private final LeaderRoute route;
    private final LinearizableReads reads;
    private final HeapBudget heap;
    private final long electionNanos;
    private final Meters.Counter relayed;
    private final AtomicInteger calls = new AtomicInteger();
    private final Queue<Exchange> waiting = new ArrayDeque<>();

    /** The number of RPCs in flight by URL, so that a frozen leader does not hold up the calls for its successor. */
    private final Map<URI, Integer> inFlight = new HashMap<>();

    /** The highest index that a relayed response may have reflected. */
    private volatile long shownIndex;

    private volatile LongConsumer shown = revision -> {};

    /** Creates a relay. The context's agent must be that of {@code health}, which never waits for the disk. */
    public Relay(
            MemberContext context,
            MemberInfo member,
            MemberHealth health,
            PeerHub peers,
            StatusRpc status,
            LinearizableReads reads,
            HeapBudget heap,
            long electionNanos,
            Meters meters) {
        this.context = context;
        this.member = member;
        this.peers = peers;
        this.status = status;
        this.reads = reads;
        this.heap = heap;
        this.electionNanos = electionNanos;
        this.relayed = meters.counter(
                "quoin_relayed_requests_total",
                "Client requests that the leader served because this member was stalled or full.");
        this.health = health;
        this.route = new LeaderRoute(context, status, health, peers, electionNanos, this::sendWaiting);
    }

    /**
     * Starts to serve the calls that other members relay.
     *
     * @param shown receives the revision of each relayed response before the client does; must not block
     * @param isUnchecked true while this member must not serve its own data
     */
    public void start(ApiHandler api, LongConsumer shown, BooleanSupplier isUnchecked) {
        this.shown = shown;
        RelayServer server =
                new RelayServer(context, peers, api, reads, heap, () -> isUnfit() || isUnchecked.getAsBoolean());
        peers.respond(RelayRequest.RPC, server);
        status.contribute((parts, request) ->
                parts.setRelayIndex(server.relayIndex(request.getMemberId(), request.getDirectoryId())));
    }

    private boolean isUnfit() {
        return health.isImpaired() || health.isStalled();
    }

    /** Returns the detector of the other members' progress. It must be used on this relay's agent. */
    public PeerProgress progress() {
        return route;
    }

    /** Returns true if this member's state may be old, and a leader with the current state is within reach. */
    public boolean mayBeStale() {
        return (health.isImpaired() || hasShownNewerState()) && route.isLeaderWithinReach();
    }

    /** Returns true if the local state lacks writes that this member has relayed, and the leader is within reach. */
    public boolean mustCatchUp() {
        return hasShownNewerState() && route.isLeaderWithinReach();
    }

    /** Returns true if the local state lacks writes that this member has relayed. */
    public boolean hasShownNewerState() {
        return shownIndex != 0 && shownIndex > context.store().backend().appliedIndex();
    }

    /**
     * Takes a unary call on its event loop, or returns false if this member must handle it now.
     *
     * @param local handles the call on its event loop, if it comes back
     */
    public boolean take(CallKind kind, Call call, ByteBuffer request, Consumer<ByteBuffer> local) {
        boolean wanted = switch (kind) {
            case LOCAL, UNRELAYED -> false;
            case SERIALIZABLE -> mustCatchUp();
            case READ, WRITE, SECRET -> route.mayRelay();
        };
        if (!wanted || call.header(LOCAL_ONLY) != null) {
            return false;
        }
        Exchange exchange =
                new Exchange(kind, call, RelayRequest.of(member, call, request, kind == CallKind.SERIALIZABLE), local);
        if (calls.incrementAndGet() <= MAX_CALLS
                && exchange.reserve(exchange.encoded.length + CALL_BYTES)
                && context.agent().offer(exchange::enqueue)) {
            return true;
        }
        exchange.release();
        return false;
    }

    private void sendWaiting() {
        for (Exchange next = waiting.peek(); next != null; next = waiting.peek()) {
            URI url = route.url();
            if (CallResponses.closeIfCancelled(next.call)) {
                next.release();
            } else if (route.isHopeless()
                    || context.clock().nanoTime() - next.arrival > MAX_WAIT_TIMEOUTS * electionNanos) {
                next.handleLocally();
            } else if (url == null || inFlight.getOrDefault(url, 0) >= MAX_IN_FLIGHT) {
                return;
            } else if (next.isSecret && !ListenUrl.isTls(url)) {
                next.handleLocally();
            } else {
                next.send(url);
            }
            waiting.remove();
        }
    }

    /** Sends the RPC once, and runs one of the callbacks on the agent. Its inbox has space for all RPCs in flight. */
    private void callLeader(
            URI target, byte[] request, Consumer<RelayReply> onReply, Consumer<ClusterException> onFailure) {
        peers.call(target, RelayRequest.RPC, request, new Completion<>() {
            @Override
            public void done(byte[] response) {
                try {
                    RelayReply reply = RelayReply.parse(response);
                    context.agent().offer(() -> onReply.accept(reply));
                } catch (RuntimeException e) {
                    failed(new ClusterException(ClusterException.Reason.IO, "malformed response from " + target, e));
                }
            }

            @Override
            public void failed(ClusterException cause) {
                context.agent().offer(() -> onFailure.accept(cause));
            }
        });
    }

    /** One call, from its arrival until it ends or returns to the local handler. */
    private final class Exchange {
        private final CallKind kind;
        private final Call call;
        private final byte[] encoded;
        private final boolean isSecret;
        private final Consumer<ByteBuffer> local;
        private final HeapBudget.Reservation memory = heap.newReservation();
        private final long arrival = context.clock().nanoTime();
        private boolean isRepeated;

        Exchange(CallKind kind, Call call, byte[] encoded, Consumer<ByteBuffer> local) {
            this.kind = kind;
            this.call = call;
            this.encoded = encoded;
            this.isSecret = kind == CallKind.SECRET || RelayRequest.hasSignedToken(call);
            this.local = local;
        }

        boolean reserve(int bytes) {
            return RelayServer.reserve(memory, bytes);
        }

        void release() {
            memory.close();
            calls.decrementAndGet();
        }

        void enqueue() {
            if (kind == CallKind.SERIALIZABLE && !health.isImpaired()) {
                // This member has recovered. Relaying the read would raise the index that it has to reach.
                reads.barrier(Priority.NORMAL, this::handleLocally, error -> handleLocally());
            } else {
                waiting.add(this);
                sendWaiting();
            }
        }

        void handleLocally() {
            call.loop().execute(() -> {
                release();
                local.accept(RelayRequest.parse(encoded).message());
            });
        }

        void send(URI url) {
            ask(url, encoded, reply -> {
                if (reply.isDeclined()) {
                    handleLocally();
                } else {
                    replied(url, reply);
                }
            });
        }

        /** Asks for more of a call that the leader has accepted. The leader cancels a call that is not fetched. */
        private void fetch(URI url, long handle, Consumer<RelayReply> next) {
            if (CallResponses.closeIfCancelled(call)) {
                release();
                return;
            }
            ask(url, RelayRequest.fetch(member, handle), reply -> {
                if (reply.isDeclined()) {
                    lost();
                } else {
                    next.accept(reply);
                }
            });
        }

        private void ask(URI url, byte[] request, Consumer<RelayReply> next) {
            inFlight.merge(url, 1, Integer::sum);
            callLeader(
                    url,
                    request,
                    reply -> {
                        next.accept(reply);
                        landed(url);
                    },
                    cause -> {
                        route.failed(url);
                        lost();
                        landed(url);
                    });
        }

        @SuppressWarnings("NonAtomicVolatileUpdate") // Only the agent writes the index.
        private void replied(URI url, RelayReply reply) {
            if (reply.isRunning()) {
                fetch(url, reply.handle(), next -> replied(url, next));
                return;
            }
            // A simple token can be valid here, and have expired on the leader.
            if (reply.code() == StatusCode.UNAUTHENTICATED
                    && !health.condition().is(Condition.State.STUCK)) {
                handleLocally();
                return;
            }
            RareBranch.RAFT_CALL_RELAYED.reached();
            relayed.increment();
            shownIndex = Math.max(shownIndex, reply.applied());
            shown.accept(reply.revision());
            if (reply.code() == StatusCode.RESOURCE_EXHAUSTED
                    && reply.text().startsWith(EtcdError.REQUEST_TOO_MANY_REQUESTS.text())) {
                // Only this member knows the client's library.
                endRelayed(() -> LimitCodes.fail(call, reply.text()));
            } else if (reply.code() != StatusCode.OK) {
                endRelayed(() -> call.fail(reply.code(), reply.text()));
            } else if (reply.size() <= reply.chunk().remaining()) {
                endRelayed(() -> call.complete(reply.chunk()));
            } else if (reply.handle() != 0 && reserve(reply.size())) {
                collect(url, ByteBuffer.allocate(reply.size()), reply);
            } else {
                withoutResponse(StatusCode.RESOURCE_EXHAUSTED, TOO_LARGE);
            }
        }

        private void collect(URI url, ByteBuffer response, RelayReply reply) {
            if (!reply.chunk().hasRemaining() || reply.chunk().remaining() > response.remaining()) {
                lost();
            } else if (response.put(reply.chunk()).hasRemaining()) {
                fetch(url, reply.handle(), next -> collect(url, response, next));
            } else {
                endRelayed(() -> call.complete(response.flip()));
            }
        }

        private void lost() {
            if (kind.isRead() && !isRepeated) {
                isRepeated = true;
                waiting.add(this);
                return;
            }
            withoutResponse(CallResponses.code(EtcdError.TIMEOUT), EtcdError.TIMEOUT.text());
        }

        private void withoutResponse(StatusCode code, String text) {
            if (kind.isRead()) {
                handleLocally();
            } else {
                end(() -> call.fail(code, text));
            }
        }

        /** Ends the call with the leader's response. The leader has counted its cost. */
        private void endRelayed(Runnable respond) {
            end(() -> {
                if (call instanceof CostedCall costed) {
                    costed.markRelayed();
                }
                respond.run();
            });
        }

        private void end(Runnable respond) {
            call.loop().execute(() -> {
                release();
                respond.run();
            });
        }

        private void landed(URI url) {
            inFlight.computeIfPresent(url, (same, count) -> count == 1 ? null : count - 1);
            sendWaiting();
        }
    }
}
