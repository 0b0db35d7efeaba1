package dev.quoin.backup.restore;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.Point;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.propose.Envelope;
import dev.quoin.core.store.Change;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.RevisionChanges;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.record.KeyChange;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports who changed the keys in a range, while the timelines of one history are replayed in order.
 *
 * <p>A command does not say which keys it changed: that depends on comparisons, leases and the keys in a range. The
 * changes are therefore read from the replayed store, before a compaction can remove them. Used by one thread.
 */
public final class ChangeFeed {
    private static final int MAX_PENDING_BYTES = 256 << 10;
    private static final int PENDING_OVERHEAD = 200;

    /** Receives the changes in the order in which they were made. */
    public interface Sink {
        void accept(KeyChange change) throws IOException;
    }

    private final KeyRange range;
    private final Target since;
    private final Sink sink;
    private final Consumer<String> warnings;
    private final Envelope envelope = new Envelope();
    private final List<Pending> pending = new ArrayList<>();
    private long pendingBytes;
    private @Nullable Point first;

    private boolean beginsAfterStart;
    /** The base after the last missing change, or null if none is missing. */
    private @Nullable Point completeFrom;
    /** The last point that was replayed. Timelines can overlap. */
    private @Nullable Point reached;

    /** A revision whose changes have not been read, and the fields that they share. */
    private record Pending(long revision, KeyChange request) {}

    /** Creates a feed of the changes after {@code since} to one key, or to the keys with a prefix. */
    public ChangeFeed(byte[] key, boolean isPrefix, Target since, Sink sink, Consumer<String> warnings) {
        this.range = isPrefix ? KeyRange.ofPrefix(key) : KeyRange.of(key, new byte[0]);
        this.since = since;
        this.sink = sink;
        this.warnings = warnings;
    }

    /**
     * Returns a plan for each timeline that has changes after the start, oldest first.
     *
     * @param ranges the timelines of one history, oldest first
     * @throws IOException if the latest point is damaged or ambiguous
     */
    public List<RestorePlan> plans(List<TimelineRange> ranges) throws IOException {
        RestorePlan latest = RestorePlan.of(ranges, Target.LATEST);
        latest.warnings().forEach(warnings);
        List<RestorePlan> plans = new ArrayList<>();
        for (TimelineRange timeline : ranges) {
            boolean isLatest =
                    timeline.timeline().name().equals(latest.timeline().name());
            if (!timeline.bases().isEmpty() && (isLatest || since.compare(timeline.end()) > 0)) {
                List<Checkpoint> earlier = timeline.bases().reversed().stream()
                        .filter(base -> since.compare(base.point()) <= 0)
                        .toList();
                plans.add(new RestorePlan(
                        timeline.timeline(),
                        timeline.end(),
                        earlier.isEmpty() ? List.of(timeline.bases().getFirst()) : earlier,
                        timeline.lastSegment(),
                        List.of()));
            }
        }
        return plans;
    }

    /** Returns the point after which the feed has reported the changes. A replay must have begun. */
    public Point first() {
        return Objects.requireNonNull(first);
    }

    /** Returns true if the backup begins after the requested start, so that an earlier start finds nothing more. */
    public boolean beginsAfterStart() {
        return beginsAfterStart;
    }

    /** Throws if the backup lacks some of the time after the start. */
    public void requireComplete() throws IOException {
        if (completeFrom != null) {
            throw new IOException("the backup has all changes only from " + completeFrom + "; choose a later point");
        }
    }

    /** Called when a replay starts at a base. */
    void begin(Point base) {
        long known = reached == null ? Store.FIRST_REVISION : reached.revision();
        if (base.revision() > known && since.compare(base) > 0) {
            completeFrom = base;
            if (reached != null) {
                warnings.accept("the backup lacks the changes between " + reached + " and " + base);
            }
        }
        if (first == null) {
            first = base;
            beginsAfterStart = since.compare(base) > 0;
        }
        reached = reached == null ? base : reached.orLater(base);
    }

    /** Returns true if the replay must commit, and call {@link #committed}, before it applies a command. */
    boolean mustCommitBefore(byte[] command) {
        return pendingBytes > MAX_PENDING_BYTES
                || envelope.read(command).operation() == InternalRaftRequest.COMPACTION_FIELD_NUMBER;
    }

    /** Called after each command, with the point that it has led to. */
    void applied(Point point, byte[] command) throws InvalidProtocolBufferException {
        boolean isNew = reached == null || point.revision() > reached.revision();
        reached = reached == null ? point : reached.orLater(point);
        if (since.compare(point) <= 0) {
            first = point;
        } else if (isNew) {
            KeyChange request = request(point, command);
            pending.add(new Pending(point.revision(), request));
            pendingBytes += PENDING_OVERHEAD + request.getSerializedSize();
        }
    }

    private KeyChange request(Point point, byte[] command) throws InvalidProtocolBufferException {
        String user = envelope.read(command).caller().username();
        KeyChange.Builder change = KeyChange.newBuilder().setTime(point.time()).setUser(user);
        if (envelope.operation() == InternalRaftRequest.DELETE_RANGE_FIELD_NUMBER) {
            DeleteRangeRequest deletion = DeleteRangeRequest.parseFrom(envelope.content());
            if (!deletion.getRangeEnd().isEmpty()) {
                change.setRangeKey(deletion.getKey()).setRangeEnd(deletion.getRangeEnd());
            }
        } else if (envelope.operation() == InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER) {
            change.setEndedLease(
                    LeaseRevokeRequest.parseFrom(envelope.content()).getID());
            // The leader revokes an expired lease in the name of root.
            change.setUser(user.equals(Rules.ROOT_USER) ? "" : user);
        }
        return change.build();
    }

    /** Reports the changes of the commands so far, which the store must have committed. */
    void committed(Store store) throws IOException {
        if (pending.isEmpty()) {
            return;
        }
        try (StoreView view = store.openView()) {
            for (Pending each : pending) {
                try (RevisionChanges changes = RevisionChanges.of(view, each.revision, range)) {
                    for (Change change = changes.next(view); change != null; change = changes.next(view)) {
                        sink.accept(each.request.toBuilder()
                                .setEvent(event(change, view))
                                .build());
                    }
                }
            }
        }
        pending.clear();
        pendingBytes = 0;
    }

    private static Event event(Change change, StoreView view) throws InvalidProtocolBufferException {
        var stored = change.event(view, true);
        Event.Builder event = Event.newBuilder()
                .setType(stored.deletion() ? Event.EventType.DELETE : Event.EventType.PUT)
                .setKv(KeyValue.parseFrom(stored.record()));
        byte[] previous = stored.previous();
        return (previous == null ? event : event.setPrevKv(KeyValue.parseFrom(previous))).build();
    }
}
