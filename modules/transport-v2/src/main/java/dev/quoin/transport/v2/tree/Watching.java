package dev.quoin.transport.v2.tree;

import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event.EventType;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.transport.v2.answer.Event;
import dev.quoin.transport.v2.answer.ShownNode;
import dev.quoin.transport.v2.answer.V2Error;
import dev.quoin.transport.v2.api.Api;
import dev.quoin.transport.v2.api.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the next change to a node or its contents. Each revision counts as one change, even if it modified many
 * keys.
 */
public final class Watching {
    /** The watch timeout, as in etcd. The client then retries. */
    private static final long TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(5);

    private static final long ALMOST_MILLIS = 1000;

    private final Paths paths;

    public Watching(Paths paths) {
        this.paths = paths;
    }

    /**
     * Returns the first change at or after a revision, or null on timeout.
     *
     * @param since the start revision, or 0 for now
     * @param started receives the current revision after the watch has been accepted
     * @throws V2Error if the revision has been compacted
     */
    public @Nullable Event next(Api api, String path, boolean recursive, long since, LongConsumer started) {
        WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder()
                .setKey(paths.key(path))
                .setStartRevision(since)
                .setPrevKv(true)
                // Only the first events of a large deletion are needed.
                .setFragment(true);
        if (recursive) {
            create.setRangeEnd(paths.rangeEnd(path));
        }
        Event[] found = new Event[1];
        api.watch(create.build(), TIMEOUT_MILLIS, response -> {
            if (response.getCompactRevision() > 0) {
                throw new V2Error(
                        V2Error.EVENT_INDEX_CLEARED,
                        "the requested history has been cleared [" + response.getCompactRevision() + "/" + since + "]",
                        response.getHeader().getRevision());
            }
            if (response.getCreated() && !response.getCanceled()) {
                long revision = response.getHeader().getRevision();
                if (since == 0 || since > revision || !isCompacted(api, path, since)) {
                    started.accept(revision);
                }
            }
            found[0] = first(path, response);
            return found[0] != null || response.getCanceled();
        });
        return found[0];
    }

    /** Checks a start revision, because the v3 API confirms a watch before it reports a compaction. */
    private boolean isCompacted(Api api, String path, long revision) {
        RangeRequest probe = paths.range(path)
                .setRevision(revision)
                .setSerializable(true)
                .setCountOnly(true)
                .build();
        try {
            api.call(EtcdMethods.KV_RANGE, probe, RangeResponse.class);
            return false;
        } catch (ApiException e) {
            // Other failures of this read do not affect the watch.
            return e.is(EtcdError.COMPACTED);
        }
    }

    private @Nullable Event first(String path, WatchResponse response) {
        List<dev.quoin.protocol.mvcc.Event> change = new ArrayList<>();
        for (dev.quoin.protocol.mvcc.Event event : response.getEventsList()) {
            if (!change.isEmpty()
                    && change.getLast().getKv().getModRevision()
                            != event.getKv().getModRevision()) {
                Event eventToReport = eventToReport(path, change);
                if (eventToReport != null) {
                    return eventToReport;
                }
                change.clear();
            }
            change.add(event);
        }
        return change.isEmpty() ? null : eventToReport(path, change);
    }

    /**
     * Picks the event to report for one revision. If the revision has a put that is not marked as quiet, reports that
     * put. If it has no such put, reports the deletion of the first key, because any other deleted keys are descendants
     * of that key.
     */
    private @Nullable Event eventToReport(String path, List<dev.quoin.protocol.mvcc.Event> change) {
        Event deleted = null;
        for (dev.quoin.protocol.mvcc.Event event : change) {
            String changed = paths.path(event.getKv().getKey());
            if (!isWithin(path, changed)) {
                continue;
            }
            Node before = event.hasPrevKv() ? Node.of(paths, event.getPrevKv()) : null;
            if (event.getType() == EventType.PUT) {
                Node node = Node.of(paths, event.getKv());
                if (node != null && !node.entry().quiet()) {
                    ShownNode shown = before == null ? null : before.shown();
                    return new Event(node.entry().action(), node.shown(), shown, node.modified());
                }
            } else if (deleted == null && !event.hasPrevKv()) {
                // A compaction at this revision has removed the previous node.
                long revision = event.getKv().getModRevision();
                deleted = new Event("delete", ShownNode.of(changed, null, false, 0, revision, 0), null, revision);
            } else if (deleted == null && before != null) {
                boolean over = before.entry().expires() > 0
                        && before.entry().expires() <= System.currentTimeMillis() + ALMOST_MILLIS;
                deleted = Write.deleted(
                        before, over ? "expire" : "delete", event.getKv().getModRevision());
            }
        }
        return deleted;
    }

    /**
     * Returns true if {@code changed} is {@code path} or one of its visible descendants. The check is needed because
     * the watched key range for {@code /a} also covers siblings such as {@code /a-b}.
     */
    private static boolean isWithin(String path, String changed) {
        if (changed.equals(path)) {
            return true;
        }
        String below = path.equals(Paths.ROOT) ? path : path + "/";
        return changed.startsWith(below)
                && !changed.substring(below.length() - 1).contains("/_");
    }
}
