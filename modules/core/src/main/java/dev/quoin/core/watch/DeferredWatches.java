package dev.quoin.core.watch;

import dev.quoin.api.host.Agent;
import dev.quoin.core.response.LimitCodes;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;

/**
 * Handles the watches that exceed a limit, for clients other than Go's. Those cannot recover from a response that
 * cancels a new watch: python-etcd3 takes it for a success, jetcd neither retries nor closes its watcher, and Node's
 * etcd3 never creates another watch. Used by the hub.
 *
 * <p>A stream without watches ends with an error, after which the client tries again. On a stream with watches, the new
 * one waits until it fits, so that the others continue. After 30 s that stream ends too, because the libraries for
 * Python and Node.js send no further watch meanwhile, and report no error. It also ends if the client does send one:
 * python-etcd3 does so after a timeout, and would take the late response for that of the further watch.
 */
final class DeferredWatches {
    /** Also delays the end of a stream, so that a client that reopens it at once causes little load. */
    private static final long RETRY_NANOS = 1_000_000_000L;

    private static final int MAX_TRIES = 30;
    /** A deferred request is in no heap account. */
    private static final int MAX_BYTES = 1024;

    private final Agent agent;

    DeferredWatches(Agent agent) {
        this.agent = agent;
    }

    void defer(WatchStream stream, WatchCreateRequest request, String reason) {
        stream.deferrals++;
        boolean mayWait =
                !stream.watchers.isEmpty() && request.getSerializedSize() <= MAX_BYTES && stream.deferrals < MAX_TRIES;
        stream.deferred = mayWait ? request : null;
        stream.deferralTimer = agent.schedule(RETRY_NANOS, () -> {
            WatchCreateRequest deferred = stream.deferred;
            if (deferred == null) {
                stream.fail(LimitCodes.of(stream.call()), reason);
            } else {
                stream.deferralTimer = null;
                stream.deferred = null;
                stream.repeat(
                        WatchRequest.newBuilder().setCreateRequest(deferred).build());
            }
        });
    }

    /** Returns true if a new watch must be dropped, because an earlier one has no response. The stream then ends. */
    boolean dropsNewWatch(WatchStream stream) {
        stream.deferred = null;
        return stream.deferralTimer != null;
    }

    /** Drops the waiting watch and returns true, if the client has given it this ID. */
    boolean cancel(WatchStream stream, long id) {
        WatchCreateRequest deferred = stream.deferred;
        Agent.Timer timer = stream.deferralTimer;
        if (deferred == null || timer == null || id == 0 || deferred.getWatchId() != id) {
            return false;
        }
        timer.cancel();
        stream.deferralTimer = null;
        stream.deferred = null;
        stream.deferrals = 0;
        return true;
    }
}
