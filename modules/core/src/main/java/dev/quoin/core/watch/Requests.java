package dev.quoin.core.watch;

import dev.quoin.api.host.Agent;
import dev.quoin.core.memory.HeapLimit;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.Store;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serves the create, cancel and progress requests of watch streams, with etcd's responses. Used by the hub. */
final class Requests {
    private static final byte[] SMALLEST_KEY = {0};

    private final Store store;
    private final Ring ring;
    private final WatchLimits limits;
    private final Watchers watchers;
    private final CatchUp catchUp;
    private final WatchSender outlet;
    private final Responses responses;
    private final Progress progress;
    private final WatchRules rules;
    private final HeapLimit.Resource memory;
    private final DeferredWatches deferred;

    Requests(
            Store store,
            Ring ring,
            WatchLimits limits,
            Watchers watchers,
            CatchUp catchUp,
            WatchSender outlet,
            Responses responses,
            Progress progress,
            WatchRules rules,
            HeapLimit.Resource memory,
            Agent agent) {
        this.store = store;
        this.ring = ring;
        this.limits = limits;
        this.watchers = watchers;
        this.catchUp = catchUp;
        this.outlet = outlet;
        this.responses = responses;
        this.progress = progress;
        this.rules = rules;
        this.memory = memory;
        this.deferred = new DeferredWatches(agent);
    }

    void serve(WatchStream stream, WatchRequest request) {
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> create(stream, request.getCreateRequest());
            case CANCEL_REQUEST -> cancel(stream, request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> progress.request(stream);
            case REQUESTUNION_NOT_SET -> {
                // Ignore a request type from a newer protocol version, and keep the stream open.
            }
        }
    }

    private void create(WatchStream stream, WatchCreateRequest request) {
        if (deferred.dropsNewWatch(stream)) {
            return;
        }
        byte[] key =
                request.getKey().isEmpty() ? SMALLEST_KEY : request.getKey().toByteArray();
        KeyRange range = KeyRange.of(key, request.getRangeEnd().toByteArray());
        String refusal = refusal(stream, request, range);
        if (refusal == null) {
            refusal = exceededLimit(stream, request, range);
            if (refusal != null && stream.call() instanceof WatchAllowance client && !client.acceptsRefusal()) {
                deferred.defer(stream, request, refusal);
                return;
            }
        }
        stream.deferrals = 0;
        if (refusal != null) {
            responses.refused(stream, store.revision(), refusal);
            return;
        }
        if (!stream.isAuthorized()) {
            // The watch may rest on a permission that is granted and revoked again before the stream's next check.
            stream.authorizedBy = null;
        }
        long id = request.getWatchId() == 0 ? stream.newId() : request.getWatchId();
        Watcher watcher = new Watcher(stream, id, range, options(request));
        long now = watchers.add(watcher, request.getStartRevision());
        responses.created(stream, id, now);
        if (watcher.options().progress()) {
            progress.start(stream);
        }
        begin(watcher, now);
    }

    private @Nullable String refusal(WatchStream stream, WatchCreateRequest request, KeyRange range) {
        if (request.getStartRevision() < 0) {
            return EtcdError.COMPACTED.text();
        }
        String forbidden = rules.refusal(stream.call(), range);
        if (forbidden != null) {
            return forbidden;
        }
        if (range.isEmpty()) {
            return "mvcc: watcher range is empty";
        }
        if (request.getWatchId() != 0 && stream.watchers.containsKey(request.getWatchId())) {
            return "mvcc: duplicate watch ID provided on the WatchStream";
        }
        return null;
    }

    private @Nullable String exceededLimit(WatchStream stream, WatchCreateRequest request, KeyRange range) {
        if (stream.watchers.size() >= limits.maxWatchesPerStream() || watchers.count() >= limits.maxWatches()) {
            return EtcdError.REQUEST_TOO_MANY_REQUESTS.text();
        }
        String limited = stream.call() instanceof WatchAllowance allowance ? allowance.watchRefusal(request) : null;
        return limited != null ? limited : memory.refusal(Watchers.heapBytes(range));
    }

    private Watcher.Options options(WatchCreateRequest request) {
        List<WatchCreateRequest.FilterType> filters = request.getFiltersList();
        return new Watcher.Options(
                filters.contains(WatchCreateRequest.FilterType.NOPUT),
                filters.contains(WatchCreateRequest.FilterType.NODELETE),
                request.getPrevKv(),
                request.getProgressNotify(),
                request.getFragment(),
                request.getStartRevision() <= store.compacted() ? request.getStartRevision() : 0);
    }

    private void begin(Watcher watcher, long now) {
        if (watcher.next <= now && watcher.next < store.compacted()) {
            outlet.endCompacted(watcher);
        } else if (watcher.next <= ring.last()) {
            catchUp.add(watcher);
        }
    }

    private void cancel(WatchStream stream, long id) {
        Watcher watcher = stream.watchers.get(id);
        if (watcher != null) {
            watchers.remove(watcher);
            responses.canceled(stream, id, store.revision());
        } else if (deferred.cancel(stream, id)) {
            // etcd would have sent both responses, and a client may match them to its requests by their order.
            responses.created(stream, id, store.revision());
            responses.canceled(stream, id, store.revision());
        }
    }
}
