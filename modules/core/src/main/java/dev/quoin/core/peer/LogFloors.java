package dev.quoin.core.peer;

import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.core.peer.FloorFile.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The log floors that a member knows: one for each peer, and its own if a peer has refused it. Thread-safe, except that
 * only one thread at a time may call {@link #save}.
 */
final class LogFloors {
    private final FloorFile file;
    private final long ownId;
    private final Meters meters;
    private final Map<Long, Row> rows = new ConcurrentHashMap<>();
    private volatile List<Row> saved = List.of();

    /** Reads the file. */
    LogFloors(FloorFile file, long ownId, Meters meters) {
        this.file = file;
        this.ownId = ownId;
        this.meters = meters;
        file.read().forEach(row -> raise(row.memberId(), row.witness(), row.floor()));
        setSaved(sorted());
    }

    LogFloor of(long memberId) {
        Row row = rows.get(memberId);
        return row == null ? LogFloor.NONE : row.floor();
    }

    /** Returns the floor with which a peer has refused this member, or null. */
    @Nullable
    Row own() {
        return rows.get(ownId);
    }

    /** Records a floor, unless a higher one is known. */
    void raise(long memberId, long witness, LogFloor floor) {
        rows.merge(
                memberId,
                new Row(memberId, witness, floor),
                (known, reported) -> known.floor().raisedTo(floor).equals(known.floor()) ? known : reported);
    }

    /** Drops the floors of the peers that are not members. */
    void retain(LongPredicate isMember) {
        rows.keySet().removeIf(id -> id != ownId && !isMember.test(id));
    }

    void dropOwn() {
        rows.remove(ownId);
    }

    /** Returns the floor with the highest index, whichever member has reported it. */
    LogFloor highest() {
        return sorted().stream()
                .map(Row::floor)
                .max(Comparator.comparingLong(LogFloor::index))
                .orElse(LogFloor.NONE);
    }

    /** Writes the floors if they have changed, and returns false if that failed. Blocks. */
    boolean save() {
        List<Row> current = sorted();
        boolean hasVerdict = !current.isEmpty() && current.getFirst().memberId() == ownId;
        if (!current.equals(saved) && file.write(current, hasVerdict)) {
            setSaved(current);
        }
        return current.equals(saved);
    }

    /** Returns the rows, with this member's own first. */
    private List<Row> sorted() {
        return rows.values().stream()
                .sorted(Comparator.comparing((Row row) -> row.memberId() != ownId)
                        .thenComparingLong(Row::memberId))
                .toList();
    }

    private void setSaved(List<Row> current) {
        for (Row row : current) {
            long member = row.memberId();
            if (member != ownId && savedIndex(member) == 0) {
                meters.gauge(
                        "quoin_peer_durable_index",
                        "The saved index that a peer has reported as durable and committed.",
                        () -> savedIndex(member),
                        new Label("peer", Long.toHexString(member)));
            }
        }
        saved = current;
    }

    private long savedIndex(long member) {
        return saved.stream()
                .filter(row -> row.memberId() == member)
                .mapToLong(row -> row.floor().index())
                .findFirst()
                .orElse(0);
    }
}
