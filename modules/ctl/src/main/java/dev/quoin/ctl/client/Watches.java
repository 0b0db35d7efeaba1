package dev.quoin.ctl.client;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchProgressRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Multiplexes watches over one stream. If the stream breaks, each watch resumes from its next revision on another
 * member, so events are neither lost nor duplicated. One thread reads the stream and calls the listeners.
 */
public final class Watches implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Client client;
    private final Map<Long, Watch> running = new LinkedHashMap<>();
    private final Deque<Watch> starting = new ArrayDeque<>();
    private @Nullable Duplex<WatchResponse> stream;
    private volatile boolean closed;
    private volatile boolean open;
    /** True while a progress request is pending. The request is sent again on each new stream. */
    private boolean progressWanted;

    public Watches(Client client) {
        this.client = client;
    }

    private static final class Watch {
        WatchCreateRequest request;
        final Consumer<WatchEvent> listener;

        Watch(WatchCreateRequest request, Consumer<WatchEvent> listener) {
            this.request = request;
            this.listener = listener;
        }

        void resumeAt(long revision) {
            request = request.toBuilder().setStartRevision(revision).build();
        }
    }

    /** Keeps the stream open even if no watches remain. */
    public void keepOpen() {
        open = true;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Starts a watch. The listener is called on the thread that executes {@link #run}. */
    public synchronized void add(WatchCreateRequest request, Consumer<WatchEvent> listener) {
        Watch watch = new Watch(request, listener);
        starting.add(watch);
        if (stream != null) {
            create(stream, watch);
        }
    }

    private static void create(Duplex<WatchResponse> to, Watch watch) {
        to.send(WatchRequest.newBuilder().setCreateRequest(watch.request).build());
    }

    /** Requests a progress notification. If no stream is open yet, the request is sent when one opens. */
    public synchronized void requestProgress() {
        progressWanted = true;
        if (stream != null) {
            sendProgressRequest(stream);
        }
    }

    private static void sendProgressRequest(Duplex<WatchResponse> to) {
        to.send(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
    }

    /** Reads the stream until no watches remain or this object is closed. */
    public void run() throws RpcException {
        try {
            while (!closed && !isDone()) {
                Duplex<WatchResponse> now = open();
                try {
                    read(now);
                } catch (RpcException e) {
                    if (!closed && !e.isUnavailable()) {
                        fail(e);
                        return;
                    }
                    TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    private synchronized boolean isDone() {
        return !open && running.isEmpty() && starting.isEmpty();
    }

    private synchronized Duplex<WatchResponse> open() throws RpcException {
        Duplex<WatchResponse> fresh = client.duplex(EtcdMethods.WATCH, WatchResponse.class);
        List<Watch> again = new ArrayList<>(running.values());
        again.addAll(starting);
        running.clear();
        starting.clear();
        starting.addAll(again);
        again.forEach(watch -> create(fresh, watch));
        if (progressWanted) {
            sendProgressRequest(fresh);
        }
        stream = fresh;
        return fresh;
    }

    private void read(Duplex<WatchResponse> from) throws RpcException, InterruptedException {
        while (!closed && !isDone()) {
            WatchResponse response = from.next(PAUSE);
            if (response != null) {
                dispatch(response);
            }
        }
    }

    private void dispatch(WatchResponse response) {
        List<Watch> targets = new ArrayList<>();
        synchronized (this) {
            if (response.getCreated()) {
                Watch watch = starting.poll();
                if (watch == null) {
                    return;
                }
                if (watch.request.getStartRevision() == 0) {
                    watch.resumeAt(response.getHeader().getRevision() + 1);
                }
                running.put(response.getWatchId(), watch);
                if (!response.getCanceled()) {
                    return;
                }
            }
            if (response.getWatchId() == -1 && !response.getCanceled()) {
                progressWanted = false;
                targets.addAll(running.values());
            } else {
                Watch watch = running.get(response.getWatchId());
                if (watch != null) {
                    targets.add(watch);
                }
            }
            targets.forEach(watch -> advance(watch, response));
            if (response.getCanceled()) {
                running.remove(response.getWatchId());
            }
        }
        targets.forEach(watch -> watch.listener.accept(WatchEvent.of(response)));
    }

    private static void advance(Watch watch, WatchResponse response) {
        int events = response.getEventsCount();
        if (events > 0) {
            watch.resumeAt(response.getEvents(events - 1).getKv().getModRevision() + 1);
        } else if (!response.getCanceled() && response.getHeader().getRevision() >= watch.request.getStartRevision()) {
            watch.resumeAt(response.getHeader().getRevision() + 1);
        }
    }

    private void fail(RpcException failure) {
        List<Watch> targets;
        synchronized (this) {
            targets = new ArrayList<>(running.values());
            targets.addAll(starting);
            running.clear();
            starting.clear();
        }
        WatchResponse end = WatchResponse.newBuilder().setCanceled(true).build();
        targets.forEach(watch -> watch.listener.accept(new WatchEvent(end, failure.text())));
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (stream != null) {
            stream.close();
        }
    }
}
