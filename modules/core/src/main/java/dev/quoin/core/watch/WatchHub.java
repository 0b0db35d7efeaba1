package dev.quoin.core.watch;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.memory.HeapLimit;
import dev.quoin.core.response.EndedStream;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.response.StreamRefusals;
import dev.quoin.core.store.RevisionEvents;
import dev.quoin.core.store.Store;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.error.StreamErrors;
import dev.quoin.protocol.rpc.WatchRequest;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jctools.queues.MpscLinkedQueue;

/**
 * Serves {@code /etcdserverpb.Watch/Watch}.
 *
 * <p>Applied revisions and client requests are handed to the {@code watch} agent, called the hub, which owns all
 * watches. The {@code watch-log} agent reads past revisions for watches that are behind.
 *
 * <p>A watch receives its events in revision order, exactly once and without gaps. The events of one revision arrive
 * together. A slow stream does not delay other streams. The hub buffers no events for a slow stream, and only remembers
 * the position of each watch on that stream.
 */
public final class WatchHub implements AutoCloseable {
    /** A small inbox suffices, because the wake-up is the only task. */
    private static final int INBOX = 4;

    /** While no watch is behind, the ring keeps 1/16 of its byte limit. */
    private static final int IDLE_SHARE = 16;

    /** The time for which a stream that must end may finish a partly sent revision. */
    private static final long END_TIMEOUT_NANOS = 2_000_000_000L;

    private static final String STALE_TOKEN = "auth: the token of this stream is no longer valid; open a new stream";

    private final WatchLimits limits;
    /** The maximum number of streams served per turn, so that the hub's other work is not starved. */
    private final int streamsPerTurn;

    private final StreamTokens tokens;
    private final StreamPermissions permissions;
    private final Revocations revocations;
    private final RequestBudget requestBudget;
    private final Feed feed;
    private final RetainedHistory history;
    private final Watchers watchers;
    private final SlowStreams slow;
    private final Requests requests;
    private final LiveDispatcher live;
    private final LargeRevisionSender large;
    private final CatchUp catchUp;
    private final Progress progress;
    private final EventResponses events;
    private final Agent agent;
    private final StreamRefusals refusals;
    private final Agent logAgent;
    private final AtomicBoolean woken = new AtomicBoolean();
    private final AtomicInteger open = new AtomicInteger();
    /** Streams that need attention. Each is queued at most once, so the number of streams bounds the queue. */
    private final MpscLinkedQueue<WatchStream> signals = new MpscLinkedQueue<>();
    /**
     * Pending requests to inspect the streams. Each belongs to an open call, so the number of calls bounds the queue.
     */
    private final MpscLinkedQueue<Consumer<Collection<WatchStream>>> viewers = new MpscLinkedQueue<>();

    private volatile boolean closed;
    /**
     * True once the agent has stopped. A stream that opens concurrently either sees this flag or is found by the final
     * pass over {@link #signals}, so no stream is left open.
     */
    private volatile boolean terminated;

    private volatile WatchStats stats = new WatchStats(0, 0, 0, 0);

    /** Starts the agents. The store must be open for as long as the hub is. */
    public WatchHub(
            Store store,
            Host host,
            ResponseHeaders headers,
            WatchLimits limits,
            WatchRules rules,
            StreamTokens tokens,
            StreamPermissions permissions,
            HeapLimit heap) {
        this.limits = limits;
        this.streamsPerTurn = store.tuning().watchTurn();
        this.tokens = tokens;
        this.permissions = permissions;
        requestBudget = new RequestBudget(heap.parent(), limits.queuedRequestBytes());
        agent = host.startAgent("watch", INBOX, this::afterBatch);
        refusals = new StreamRefusals(agent);
        logAgent = host.startAgent("watch-log", INBOX, () -> {});
        feed = new Feed(limits.feedBatches(), limits.feedBytes(), heap.parent());
        Ring ring =
                new Ring(limits.ringRevisions(), limits.ringBytes(), limits.ringBytes() / IDLE_SHARE, heap.parent());
        history = new RetainedHistory(store, logAgent, host.clock());
        watchers = new Watchers(store, feed, ring, history);
        slow = new SlowStreams(agent, watchers, ring, history);
        Responses responses = new Responses(headers);
        SharedBuffers buffers = new SharedBuffers();
        events = new EventResponses(responses, limits, buffers);
        WatchSender outlet = new WatchSender(store, watchers, responses, events);
        progress =
                new Progress(agent, store, ring, responses, limits.progressInterval(), host.random("watch-progress"));
        revocations = new Revocations(
                permissions,
                agent,
                watchers,
                outlet,
                stream -> fail(stream, StatusCode.UNAVAILABLE, StreamErrors.REVOKED));
        LogReader log = new LogReader(history, limits);
        large = new LargeRevisionSender(
                history, watchers, outlet, responses, buffers, limits, heap.parent(), agent, logAgent, this::wake);
        catchUp = new CatchUp(ring, watchers, outlet, limits, log, large, logAgent, this::wake);
        live = new LiveDispatcher(store, feed, ring, watchers, outlet, catchUp);
        requests = new Requests(
                store,
                ring,
                limits,
                watchers,
                catchUp,
                outlet,
                responses,
                progress,
                rules,
                heap.register("watches", watchers::heapBytes),
                agent);
    }

    /**
     * Publishes the revisions of a batch. The apply thread calls this method after it commits the batch, and before it
     * commits the next batch. No other thread may call it. It never blocks, and costs almost nothing while there are no
     * watches. Revisions that do not fit in the feed are read from the revision log later.
     */
    public void published(List<RevisionEvents> revisions) {
        if (feed.offer(revisions)) {
            wake();
        }
    }

    /** Ends the watches that have lost their permission, if users or roles have changed. Thread-safe and cheap. */
    public void checkPermissions() {
        if (revocations.isDue() && open.get() > 0) {
            wake();
        }
    }

    /**
     * Signals that the store's content was replaced. The new content includes revisions that were never published to
     * the hub. Thread-safe.
     */
    public void storeReplaced() {
        feed.lose();
        logAgent.schedule(0, history::releaseAll);
        wake();
    }

    /**
     * Records that a client has seen a revision that the store may not have yet. A watch without a start revision then
     * begins after it. Thread-safe.
     */
    public void shown(long revision) {
        watchers.shown(revision);
    }

    /** Returns the handler to register as a bidirectional stream. */
    public StreamHandler handler() {
        return this::open;
    }

    /** Returns the statistics as of the hub's last turn. */
    public WatchStats stats() {
        return stats;
    }

    /** Passes all streams to {@code viewer} on the hub's thread, in its next turn. Thread-safe. */
    void show(Consumer<Collection<WatchStream>> viewer) {
        viewers.add(viewer);
        wake();
    }

    private CallListener open(Call call) {
        if (closed) {
            return EndedStream.with(call, EtcdError.STOPPED);
        }
        if (open.incrementAndGet() > limits.maxStreams()) {
            open.decrementAndGet();
            return refusals.refuse(call, EtcdError.REQUEST_TOO_MANY_REQUESTS.text());
        }
        WatchStream stream = new WatchStream(call, requestBudget, permissions, this::signal);
        stream.start();
        if (terminated) {
            call.close(StatusCode.UNAVAILABLE, EtcdError.STOPPED.text());
        }
        return stream;
    }

    private void signal(WatchStream stream) {
        signals.add(stream);
        wake();
    }

    /** Schedules a turn of the hub. Thread-safe. */
    private void wake() {
        // Always write the flag. The feed's queue has no full fence, so a read could overtake the published batch.
        if (!woken.getAndSet(true)) {
            // A refused offer is harmless. A full inbox means that the agent is about to run a batch of tasks, and a
            // turn follows each batch.
            agent.offer(this::turn);
        }
    }

    private void afterBatch() {
        if (woken.get()) {
            turn();
        }
    }

    private void turn() {
        woken.set(false);
        if (closed) {
            List.copyOf(watchers.streams()).forEach(this::stop);
        }
        revocations.turn();
        serveSignals();
        live.turn();
        catchUp.turn();
        progress.turn();
        slow.turn();
        noteStats();
        Consumer<Collection<WatchStream>> viewer;
        while ((viewer = viewers.poll()) != null) {
            viewer.accept(watchers.streams());
        }
        if (!signals.isEmpty() || !feed.isEmpty() || catchUp.hasWork()) {
            wake();
        }
    }

    private void noteStats() {
        WatchStats now = new WatchStats(watchers.streams().size(), watchers.count(), watchers.slow(), events.sent());
        if (!now.equals(stats)) {
            stats = now;
        }
    }

    private void serveSignals() {
        WatchStream stream;
        for (int i = 0; i < streamsPerTurn && (stream = signals.poll()) != null; i++) {
            stream.takeSignal();
            if (!stream.ended) {
                serve(stream);
            }
            if (stream.ended) {
                stream.dropRequests();
            }
        }
    }

    private void serve(WatchStream stream) {
        watchers.addStream(stream);
        WatchStream.Failure failure = stream.failure();
        Runnable closing = stream.closing();
        if (stream.isGone()) {
            end(stream, () -> {});
        } else if (closed) {
            stop(stream);
        } else if (failure != null) {
            fail(stream, failure.code(), failure.message());
        } else if (closing != null && !stream.isReserved) {
            end(stream, () -> stream.call().loop().execute(closing));
        } else {
            revocations.check(stream);
            if (stream.ended) {
                return;
            }
            if (closing != null && stream.endTimer == null) {
                stream.endTimer = agent.schedule(END_TIMEOUT_NANOS, () -> {
                    end(stream, () -> stream.call().loop().execute(closing));
                    wake();
                });
            }
            WatchRequest request;
            while (!stream.isReserved && (request = stream.nextRequest()) != null) {
                if (request.hasCreateRequest() && needsNewToken(stream)) {
                    // The Go client reopens a stream after this code, but not after UNAUTHENTICATED.
                    fail(stream, StatusCode.UNAVAILABLE, STALE_TOKEN);
                    return;
                }
                requests.serve(stream, request);
            }
            if (stream.call().isReady()) {
                stream.idleChecks = 0;
            }
            if (stream.canSend()) {
                catchUp.unpark(stream);
            }
            large.resume(stream);
            stream.grant();
        }
    }

    /**
     * Returns true if the stream has outlived its token. A stream that opens with a stale token gets etcd's refusal for
     * each watch instead, so a client that cannot log in again retries only once. jetcd logs in after that refusal.
     */
    private boolean needsNewToken(WatchStream stream) {
        StreamTokens.State token = tokens.stateOf(stream.call());
        stream.hadReplaceableToken |= token == StreamTokens.State.REPLACEABLE;
        return stream.hadReplaceableToken && token == StreamTokens.State.STALE;
    }

    private void stop(WatchStream stream) {
        fail(stream, StatusCode.UNAVAILABLE, EtcdError.STOPPED.text());
    }

    private void fail(WatchStream stream, StatusCode code, String text) {
        end(stream, () -> stream.call().close(code, text));
    }

    /** Ends a stream. This is the only way, so that every client can resume the watches that have missed nothing. */
    private void end(WatchStream stream, Runnable closing) {
        if (stream.ended) {
            return;
        }
        if (!stream.isGone() && !stream.isReserved) {
            progress.sendResumePoints(stream);
        }
        stream.ended = true;
        large.resume(stream);
        List.copyOf(stream.watchers.values()).forEach(watchers::remove);
        if (stream.progressTimer != null) {
            stream.progressTimer.cancel();
        }
        if (stream.expiryTimer != null) {
            stream.expiryTimer.cancel();
        }
        watchers.removeStream(stream);
        stream.dropRequests();
        open.decrementAndGet();
        closing.run();
    }

    /** Ends all streams with a status that makes clients try another member, and then stops the agents. */
    @Override
    public void close() {
        closed = true;
        wake();
        logAgent.close();
        history.releaseAll();
        agent.close();
        terminated = true;
        serveSignals();
    }
}
