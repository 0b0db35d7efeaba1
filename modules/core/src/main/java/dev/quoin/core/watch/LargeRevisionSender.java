package dev.quoin.core.watch;

import dev.quoin.api.host.Agent;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.error.EtcdError;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends revisions that are too large for memory, as fast as each client reads them. Used by the hub.
 *
 * <p>Clients see what etcd would send. A watch that asked for fragments gets fragments, and any other watch gets a
 * single response. A single response is streamed in pieces if the transport supports that. If the transport does not,
 * the whole response is collected in memory first, and the watch is canceled if the response exceeds a size limit.
 *
 * <p>Invariant: from the first fragment or piece until the last, the stream {@linkplain WatchStream#isReserved is
 * reserved} and carries nothing else. Another response in between would corrupt a streamed response, or would separate
 * fragments that clients expect to be adjacent.
 */
final class LargeRevisionSender {
    /** The interval at which streams are checked for stalls, while other streams wait for their memory. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final RetainedHistory history;
    private final Watchers watchers;
    private final WatchSender outlet;
    private final Responses responses;
    private final SharedBuffers buffers;
    private final WatchLimits limits;
    private final Agent hub;
    private final Agent logAgent;
    private final Runnable wake;

    /** The streams that have large revisions to send, or that still hold a response that was collected in memory. */
    private final Map<WatchStream, Queue> queues = new LinkedHashMap<>();

    /** Streams take turns, one page at a time. */
    private final Set<Queue> runnable = new LinkedHashSet<>();

    private final Set<Queue> awaitingMemory = new LinkedHashSet<>();

    /**
     * The total size of the responses collected in memory, including those that are sent but not yet read by the
     * client.
     */
    private final AtomicLong collectedBytes = new AtomicLong();

    private final HeapAccounts.Account account;

    private boolean isStallCheckScheduled;
    private @Nullable Queue reading;
    private volatile boolean isPageRead;

    /** How the first revision of a queue is being sent. */
    private enum Mode {
        UNDECIDED,
        FRAGMENTS,
        STREAMED,
        COLLECTED
    }

    /** The large revisions of one stream, which are sent one after the other. */
    private static final class Queue {
        final WatchStream stream;
        final ArrayDeque<LargeRevision> revisions = new ArrayDeque<>(1);
        Mode mode = Mode.UNDECIDED;
        /** The response's header during a preview. It is kept because the Raft term in it must not change. */
        byte @Nullable [] previewedHeader;

        long collectedBytes;
        /** True if the stream has not been ready since the last stall check. */
        boolean isStalled;

        Queue(WatchStream stream) {
            this.stream = stream;
        }
    }

    LargeRevisionSender(
            RetainedHistory history,
            Watchers watchers,
            WatchSender outlet,
            Responses responses,
            SharedBuffers buffers,
            WatchLimits limits,
            HeapAccounts parent,
            Agent hub,
            Agent logAgent,
            Runnable wake) {
        this.history = history;
        this.watchers = watchers;
        this.outlet = outlet;
        this.responses = responses;
        this.buffers = buffers;
        this.limits = limits;
        this.account = parent.open("events", collectedBytes::get);
        this.hub = hub;
        this.logAgent = logAgent;
        this.wake = wake;
    }

    /** Queues a large revision for a watch that has received all earlier events. */
    void add(Watcher watcher, long revision) {
        watcher.next = revision;
        watchers.setBehind(watcher, Watcher.State.AT_LARGE_REVISION);
        int pageBytes = watcher.options().fragment()
                ? limits.fragmentBytes()
                        - responses.beforeEvents(watcher.id(), revision, true).size()
                        - 1
                : limits.responseBytes();
        Queue queue = queues.computeIfAbsent(watcher.stream(), Queue::new);
        queue.revisions.add(new LargeRevision(watcher, revision, pageBytes));
        runnable.add(queue);
    }

    /** Called when a stream may have become ready, or has ended. */
    void resume(WatchStream stream) {
        Queue queue = queues.isEmpty() ? null : queues.get(stream);
        if (queue != null) {
            runnable.add(queue);
        }
    }

    boolean hasWork() {
        return reading == null ? !runnable.isEmpty() : isPageRead;
    }

    /**
     * Sends the page that was read, and requests the next one.
     *
     * @param sent called for each watch whose large revision has been sent completely
     */
    void turn(ObjLongConsumer<Watcher> sent) {
        Queue read = reading;
        if (read != null && isPageRead) {
            isPageRead = false;
            reading = null;
            if (!read.stream.ended) {
                handlePage(read, read.revisions.getFirst(), sent);
            }
            runnable.add(read);
        }
        while (reading == null && !runnable.isEmpty()) {
            Iterator<Queue> first = runnable.iterator();
            Queue queue = first.next();
            first.remove();
            advance(queue);
        }
    }

    private void advance(Queue queue) {
        boolean isReady = queue.stream.call().isReady();
        queue.isStalled &= !isReady;
        if (queue.stream.ended || (queue.mode == Mode.UNDECIDED && isReady)) {
            release(queue);
        }
        if (queue.stream.ended || (queue.revisions.isEmpty() && queue.collectedBytes == 0)) {
            queues.remove(queue.stream);
            awaitingMemory.remove(queue);
        } else if (isReady && !queue.revisions.isEmpty() && reserveMemory(queue)) {
            LargeRevision revision = queue.revisions.getFirst();
            reading = queue;
            history.need(revision.revision());
            // The inbox refuses the task only when the hub is closing.
            logAgent.offer(() -> {
                revision.readPage(history);
                isPageRead = true;
                wake.run();
            });
        }
    }

    /**
     * Reserves memory if the response must be collected in memory before it is sent. Returns false if other streams
     * hold too much of that memory.
     */
    private boolean reserveMemory(Queue queue) {
        if (queue.mode != Mode.COLLECTED || queue.collectedBytes > 0) {
            return true;
        }
        long size = queue.revisions.getFirst().size();
        long total = collectedBytes.get() + size;
        boolean fits = total <= limits.collectedBytes() && account.allows(total);
        if (!fits && total == size) {
            // Other accounts hold the memory, so no release would wake this stream.
            queue.stream.fail(StatusCode.RESOURCE_EXHAUSTED, EtcdError.REQUEST_TOO_MANY_REQUESTS.text());
            return false;
        }
        if (!fits) {
            awaitingMemory.add(queue);
            scheduleStallCheck();
            return false;
        }
        queue.collectedBytes = size;
        collectedBytes.set(total);
        return true;
    }

    private void scheduleStallCheck() {
        if (!isStallCheckScheduled && !awaitingMemory.isEmpty()) {
            isStallCheckScheduled = true;
            hub.schedule(STALL_NANOS, this::failStalled);
        }
    }

    /** Fails the streams that have held memory without reading for a whole interval, if other streams wait for it. */
    private void failStalled() {
        isStallCheckScheduled = false;
        for (Queue queue : queues.values()) {
            boolean blocks = !awaitingMemory.isEmpty()
                    && queue.collectedBytes > 0
                    && !queue.stream.call().isReady();
            if (blocks && queue.isStalled) {
                queue.stream.fail(StatusCode.RESOURCE_EXHAUSTED, ResponseMemory.EVICTED);
            }
            queue.isStalled = blocks;
        }
        scheduleStallCheck();
    }

    private void release(Queue queue) {
        if (queue.collectedBytes > 0) {
            collectedBytes.addAndGet(-queue.collectedBytes);
            queue.collectedBytes = 0;
            runnable.addAll(awaitingMemory);
            awaitingMemory.clear();
        }
    }

    private void handlePage(Queue queue, LargeRevision revision, ObjLongConsumer<Watcher> sent) {
        Watcher watcher = revision.watcher();
        String failure = revision.failure();
        if (watcher.state == Watcher.State.CLOSED) {
            finish(queue);
        } else if (queue.mode == Mode.STREAMED && (failure != null || revision.isCompacted())) {
            // A message is partly sent, so no other response can follow it. The client learns the reason after it
            // reconnects. A compaction gets here only after the client has fallen too far behind.
            queue.revisions.clear();
            queue.stream.fail(StatusCode.INTERNAL, failure == null ? ResponseMemory.EVICTED : failure);
        } else if (failure != null) {
            finish(queue);
            outlet.end(watcher, failure);
        } else if (revision.isCompacted()) {
            finish(queue);
            outlet.endCompacted(watcher);
        } else if (revision.events() > 0 && !send(queue, revision)) {
            finish(queue);
            outlet.endTooLarge(watcher);
        } else if (revision.isRead() && queue.previewedHeader != null) {
            byte[] header = queue.previewedHeader;
            queue.previewedHeader = null;
            queue.stream.call().beginLargeMessage((int) (header.length + revision.size()));
            queue.stream.call().send(ByteBuffer.wrap(header));
        } else if (revision.isRead()) {
            finish(queue);
            outlet.sent(watcher, revision.events());
            sent.accept(watcher, revision.revision());
        }
    }

    /** Sends the pages that can be sent now. Returns false if the response is too large for this stream. */
    private boolean send(Queue queue, LargeRevision revision) {
        Watcher watcher = revision.watcher();
        Call call = queue.stream.call();
        boolean isFragment = watcher.options().fragment() && !revision.isRead();
        WireBuffer header = responses.beforeEvents(watcher.id(), revision.revision(), isFragment);
        if (queue.mode == Mode.STREAMED) {
            call.send(takePages(revision));
        } else if (revision.isRead()) {
            call.send(withHeader(header, takePages(revision)));
        } else if (isFragment) {
            queue.mode = Mode.FRAGMENTS;
            call.send(withHeader(header, takePages(revision)));
        } else if (queue.mode == Mode.UNDECIDED) {
            long size = header.size() + revision.size();
            boolean fits = size <= limits.maxResponseBytes();
            queue.previewedHeader = fits && call.previewLargeMessage((int) size) ? header.toByteArray() : null;
            if (queue.previewedHeader != null || (fits && call.beginLargeMessage((int) size))) {
                queue.mode = Mode.STREAMED;
                call.send(withHeader(header, takePages(revision)));
            } else {
                queue.mode = Mode.COLLECTED;
                return size <= Math.min(limits.maxResponseBytes(), limits.collectedBytes());
            }
        }
        queue.stream.isReserved = queue.mode == Mode.FRAGMENTS || queue.mode == Mode.STREAMED;
        return true;
    }

    private List<ByteBuffer> takePages(LargeRevision revision) {
        List<ByteBuffer> pages = revision.takePages();
        pages.replaceAll(buffers::share);
        return pages;
    }

    private static List<ByteBuffer> withHeader(WireBuffer header, List<ByteBuffer> pages) {
        pages.addFirst(ByteBuffer.wrap(header.toByteArray()));
        return pages;
    }

    private static void finish(Queue queue) {
        queue.revisions.removeFirst();
        queue.previewedHeader = null;
        queue.mode = Mode.UNDECIDED;
        if (queue.stream.isReserved) {
            queue.stream.isReserved = false;
            // Resume the stream's requests and other watches, which were blocked.
            queue.stream.onReady();
        }
    }
}
