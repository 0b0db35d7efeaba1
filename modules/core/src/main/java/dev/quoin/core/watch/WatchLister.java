package dev.quoin.core.watch;

import com.google.protobuf.ByteString;
import dev.quoin.api.transport.Call;
import dev.quoin.core.caller.Callers;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.store.KeyRange;
import dev.quoin.protocol.watchers.HeldWatch;
import dev.quoin.protocol.watchers.WatcherListResponse;
import java.util.Collection;
import java.util.function.BiConsumer;

/** Lists the watches on this member and their clients. Thread-safe. */
public final class WatchLister {
    /** The maximum number of watches listed. Further ones are only counted. */
    private static final int MAX_LISTED = 1000;

    /** The total size at which the list ends early, because a watched key can be as large as a request. */
    private static final int MAX_LISTED_BYTES = 1 << 20;

    private static final ByteString OPEN_END = ByteString.copyFrom(new byte[1]);

    private final WatchHub hub;
    private final Callers callers;

    /** Creates a lister that identifies the user of each stream through {@code callers}. */
    public WatchLister(WatchHub hub, Callers callers) {
        this.hub = hub;
        this.callers = callers;
    }

    /** Responds to a call with the list. */
    public void list(Call call) {
        hub.show(streams -> CallResponses.send(call, list(streams)));
    }

    /** Passes each stream and the ranges of its watches to a visitor, and then runs a task, on the hub's thread. */
    public void forEachStream(BiConsumer<Call, Iterable<KeyRange>> visitor, Runnable done) {
        hub.show(streams -> {
            for (WatchStream stream : streams) {
                if (!stream.watchers.isEmpty()) {
                    visitor.accept(
                            stream.call(),
                            stream.watchers.values().stream()
                                    .map(Watcher::range)
                                    .toList());
                }
            }
            done.run();
        });
    }

    private WatcherListResponse list(Collection<WatchStream> streams) {
        WatcherListResponse.Builder list = WatcherListResponse.newBuilder();
        long total = 0;
        long bytes = 0;
        for (WatchStream stream : streams) {
            total += stream.watchers.size();
            for (Watcher watcher : stream.watchers.values()) {
                if (list.getWatchesCount() == MAX_LISTED || bytes >= MAX_LISTED_BYTES) {
                    break;
                }
                HeldWatch held = held(watcher, callers.userNameOf(stream.call()));
                bytes += held.getSerializedSize();
                list.addWatches(held);
            }
        }
        return list.setTotal(total).build();
    }

    /**
     * Returns the stream's user, or an empty string if the stream's token is no longer valid. A stream can outlive its
     * token.
     */
    private static HeldWatch held(Watcher watcher, String user) {
        return HeldWatch.newBuilder()
                .setClient(watcher.stream().call().remoteAddress())
                .setUser(user)
                .setKey(ByteString.copyFrom(watcher.range().from()))
                .setRangeEnd(end(watcher.range()))
                .setNextRevision(watcher.next)
                .setBehind(watcher.state != Watcher.State.LIVE)
                .build();
    }

    private static ByteString end(KeyRange range) {
        byte[] to = range.to();
        if (range.single()) {
            return ByteString.EMPTY;
        }
        return to == null ? OPEN_END : ByteString.copyFrom(to);
    }
}
