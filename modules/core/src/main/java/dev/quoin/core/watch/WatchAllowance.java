package dev.quoin.core.watch;

import dev.quoin.protocol.rpc.WatchCreateRequest;
import org.jspecify.annotations.Nullable;

/** Implemented by the call of a watch stream whose watches count against a limit. Called by the hub. Must not block. */
public interface WatchAllowance {
    /** Returns the reason for refusing a new watch, or null if it is permitted. */
    @Nullable
    String watchRefusal(WatchCreateRequest watch);

    /** Returns true if the client recovers from a response that cancels a new watch; see {@link DeferredWatches}. */
    boolean acceptsRefusal();

    /** Reports the number of the stream's watches after each change. */
    void setWatches(int count);
}
