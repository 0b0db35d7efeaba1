package dev.quoin.core.cost;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/** The costs of one period, with one summary for each {@link Grouping}. Not thread-safe. */
final class GroupedCosts {
    /** The limit for the encoded rows of all groupings. It holds about 400 rows with short names. */
    static final int MAX_ENCODED_BYTES = 24 << 10;

    private static final int FIRST_KEPT = 128;

    private final Map<Grouping, HeavyRows> summaries = new EnumMap<>(Grouping.class);

    GroupedCosts() {
        this(HeavyRows::new);
    }

    private GroupedCosts(Function<Grouping, HeavyRows> summary) {
        for (Grouping grouping : Grouping.values()) {
            summaries.put(grouping, summary.apply(grouping));
        }
    }

    void add(CostKey key, Tally tally) {
        summaries.forEach((grouping, rows) -> rows.add(grouping.project(key), tally));
    }

    void addAll(GroupedCosts other) {
        summaries.forEach((grouping, rows) -> rows.addAll(other.of(grouping)));
    }

    GroupedCosts copy() {
        return new GroupedCosts(grouping -> of(grouping).copy());
    }

    private HeavyRows of(Grouping grouping) {
        return summaries.computeIfAbsent(grouping, HeavyRows::new);
    }

    int rowCount() {
        return summaries.values().stream().mapToInt(HeavyRows::size).sum();
    }

    /**
     * Encodes each grouping as the rows of a {@link CostMinute}. Evicts light rows of the largest grouping until all
     * fit, but keeps the heaviest row by each measure. Call this on a {@link #copy}.
     *
     * @return the encodings, by the ordinal of the grouping
     */
    byte[][] encode() {
        Grouping[] groupings = Grouping.values();
        byte[][] encoded = new byte[groupings.length][];
        int[] kept = new int[groupings.length];
        for (int i = 0; i < groupings.length; i++) {
            encoded[i] = encode(of(groupings[i]));
            kept[i] = FIRST_KEPT;
        }
        while (true) {
            int total = 0;
            int largest = -1;
            for (int i = 0; i < encoded.length; i++) {
                total += encoded[i].length;
                if (kept[i] > 1 && (largest < 0 || encoded[i].length > encoded[largest].length)) {
                    largest = i;
                }
            }
            if (total <= MAX_ENCODED_BYTES || largest < 0) {
                return encoded;
            }
            kept[largest] = kept[largest] * 2 / 3;
            HeavyRows rows = of(groupings[largest]);
            rows.evictAllBut(kept[largest]);
            encoded[largest] = encode(rows);
        }
    }

    private static byte[] encode(HeavyRows rows) {
        WireBuffer all = new WireBuffer(64 * rows.size());
        WireBuffer row = new WireBuffer(128);
        rows.forEach((key, tally) -> {
            row.clear();
            row.bytes(CostRow.USER_FIELD_NUMBER, key.user().getBytes(UTF_8))
                    .bytes(CostRow.CLIENT_FIELD_NUMBER, key.client().getBytes(UTF_8))
                    .bytes(CostRow.METHOD_FIELD_NUMBER, key.method().getBytes(UTF_8))
                    .bytes(CostRow.PREFIX_FIELD_NUMBER, key.prefix().getBytes(ISO_8859_1))
                    .varint(CostRow.DELETE_REVISION_FIELD_NUMBER, tally.deleteRevision())
                    .varint(CostRow.SLOW_SECONDS_FIELD_NUMBER, tally.slowSeconds())
                    .bytes(CostRow.MAIN_ERROR_FIELD_NUMBER, tally.mainError().getBytes(UTF_8));
            for (Measure measure : Measure.ALL) {
                row.varint(measure.field, tally.get(measure));
            }
            all.message(CostMinute.ROWS_FIELD_NUMBER, row);
        });
        return all.toByteArray();
    }
}
