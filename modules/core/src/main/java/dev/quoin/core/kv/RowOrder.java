package dev.quoin.core.kv;

import dev.quoin.core.store.Keys;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.RangeRequest.SortTarget;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Orders the records of a range by version, revision or value, without keeping large values. Equal records stay in key
 * order. Used by one thread at a time.
 *
 * <p>Values tend to begin alike, so a value is represented by the place at which it departs from the range's first
 * value, and by its next few bytes. Rows that are equal in this respect are looked up once, and represented in the same
 * way against one of them, the pivot. Rows that are still equal get another pivot. Only after {@link #MAX_PIVOTS} of
 * them does each comparison look up two values.
 */
final class RowOrder implements Comparator<RowOrder.Row> {
    /** The heap of a row in a tree, apart from the content of its arrays. */
    static final int ROW_BYTES = 96;

    /** The number of bytes that a row keeps of a value. */
    static final int VALUE_BYTES = 128;

    /** The heap of a departure and a digest. */
    private static final int TIE_BYTES = 96;

    private static final int MAX_REFERENCE_BYTES = 8 << 10;

    private static final int MAX_PIVOTS = 6;

    private final StoreView view;
    private final RangeQuery query;
    private final boolean descending;

    private byte @Nullable [] reference;
    private long lookedUpBytes;

    /**
     * The place at which a value departs from the pivot's value, and its next 16 bytes, padded with zeros.
     *
     * @param pivot the pivot's record or outline
     * @param distance 0 if the two values are equal
     * @param parent the departure from the previous pivot, which the rows of this pivot share
     * @param level the number of previous pivots
     */
    private record Departure(
            byte[] pivot,
            int distance,
            long high,
            long low,
            @Nullable Departure parent,
            int level) {
        static final Comparator<Departure> ORDER = Comparator.comparingInt(Departure::distance)
                .thenComparingLong(departure -> departure.high ^ Long.MIN_VALUE)
                .thenComparingLong(departure -> departure.low ^ Long.MIN_VALUE);
    }

    /** A record, or its outline, with its sort key. */
    static final class Row {
        private final byte[] record;
        private final long number;
        private final byte[] excerpt;
        private final long position;
        private @Nullable Departure departure;
        private byte @Nullable [] digest;

        private Row(byte[] record, long number, byte[] excerpt, long position) {
            this.record = record;
            this.number = number;
            this.excerpt = excerpt;
            this.position = position;
        }

        ByteBuffer record() {
            return ByteBuffer.wrap(record);
        }

        int heapBytes() {
            return ROW_BYTES + record.length + (excerpt.length == 0 ? 0 : excerpt.length + TIE_BYTES);
        }
    }

    RowOrder(StoreView view, RangeQuery query) {
        this.view = view;
        this.query = query;
        this.descending = query.isDescending();
    }

    boolean needsValues() {
        return query.sortTarget() == SortTarget.VALUE_VALUE;
    }

    /**
     * Returns the row for the record at a position in key order, or null if it clearly sorts after the earlier row
     * {@code bound}.
     */
    @Nullable
    Row rowOf(ByteBuffer record, KvRecord fields, long position, @Nullable Row bound) {
        long number = switch (query.sortTarget()) {
            case SortTarget.VERSION_VALUE -> fields.version();
            case SortTarget.CREATE_VALUE -> fields.createRevision();
            default -> fields.modRevision();
        };
        if (bound != null && !needsValues() && (descending ? number <= bound.number : number >= bound.number)) {
            return null;
        }
        boolean keepsValue = !query.keysOnly() && record.remaining() - fields.bytesWithoutValue() <= VALUE_BYTES;
        byte[] kept = keepsValue || fields.lacksValue() ? Keys.copy(record) : fields.outline();
        return needsValues()
                ? byValue(kept, fields.valueInPlace(), position)
                : new Row(kept, number, Keys.EMPTY, position);
    }

    private Row byValue(byte[] kept, ByteBuffer value, long position) {
        if (reference == null) {
            reference = Keys.copy(value.slice(0, Math.min(value.limit(), MAX_REFERENCE_BYTES)));
        }
        int common = value.mismatch(ByteBuffer.wrap(reference));
        if (common < 0) {
            return new Row(kept, 0, Keys.EMPTY, position);
        }
        // The earlier a value departs from the reference, the further from it the value sorts.
        long distance = Integer.signum(Keys.compare(value, reference)) * (long) (Integer.MAX_VALUE - common);
        return new Row(
                kept,
                distance,
                Keys.copy(value.slice(common, Math.min(value.limit() - common, VALUE_BYTES))),
                position);
    }

    @Override
    public int compare(Row one, Row other) {
        if (one.position == other.position) {
            return 0;
        }
        int order = one.number != other.number
                ? Long.compare(one.number, other.number)
                : Arrays.compareUnsigned(one.excerpt, other.excerpt);
        if (order == 0 && one.excerpt.length == VALUE_BYTES) {
            order = compareSimilar(one, other);
        }
        return order == 0 ? Long.compare(one.position, other.position) : descending ? -order : order;
    }

    private int compareSimilar(Row one, Row other) {
        Departure parent = null;
        for (int level = 0; level < MAX_PIVOTS; level++) {
            Departure known = known(other, level) != null ? known(other, level) : known(one, level);
            Departure origin = known != null ? known : new Departure(other.record, 0, 0, 0, parent, level);
            Departure first = departure(one, origin);
            int order = Departure.ORDER.compare(first, departure(other, origin));
            if (order != 0 || first.distance == 0) {
                return order;
            }
            parent = first;
        }
        return Arrays.equals(digest(one), digest(other))
                ? 0
                : Arrays.compareUnsigned(value(one.record), value(other.record));
    }

    private static @Nullable Departure known(Row row, int level) {
        Departure departure = row.departure;
        while (departure != null && departure.level != level) {
            departure = departure.parent;
        }
        return departure;
    }

    /** Returns a row's departure from the pivot of {@code origin}. The row must have the same parent. */
    private Departure departure(Row row, Departure origin) {
        byte[] pivot = origin.pivot;
        Departure departure = known(row, origin.level);
        if (departure != null && departure.pivot == pivot) {
            return departure;
        }
        byte[] value = value(row.record);
        // The pivot stays in the backend's cache, so reading it again is not counted.
        ByteBuffer base =
                new KvRecord().read(view.withValue(ByteBuffer.wrap(pivot))).valueInPlace();
        int common = base.mismatch(ByteBuffer.wrap(value));
        if (common < 0) {
            row.departure = new Departure(pivot, 0, 0, 0, origin.parent, origin.level);
        } else {
            ByteBuffer next = ByteBuffer.wrap(Arrays.copyOfRange(value, common, common + 2 * Long.BYTES));
            int distance = -Integer.signum(Keys.compare(base, value)) * (Integer.MAX_VALUE - common);
            row.departure = new Departure(pivot, distance, next.getLong(), next.getLong(), origin.parent, origin.level);
        }
        return row.departure;
    }

    /** Returns a hash of the value, so that each of many equal values is looked up only once. */
    private byte[] digest(Row row) {
        try {
            if (row.digest == null) {
                row.digest = MessageDigest.getInstance("SHA-256").digest(value(row.record));
            }
            return row.digest;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private byte[] value(byte[] record) {
        byte[] value =
                new KvRecord().read(view.withValue(ByteBuffer.wrap(record))).value();
        lookedUpBytes += value.length;
        return value;
    }

    /** Returns the total size of the values that comparisons have looked up. */
    long lookedUpBytes() {
        return lookedUpBytes;
    }
}
