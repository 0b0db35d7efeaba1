package dev.quoin.ctl.command.record;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a request reads or writes. Requests with overlapping footprints must stay in order. Lease and
 * compaction requests are treated as touching every key.
 */
final class Footprint {
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final List<Range> ranges = new ArrayList<>();

    /**
     * A key range.
     *
     * @param to the exclusive end, or null if the range is unbounded
     */
    private record Range(ByteString from, @Nullable ByteString to) {
        boolean overlaps(Range other) {
            return isBefore(from, other.to) && isBefore(other.from, to);
        }

        private static boolean isBefore(ByteString key, @Nullable ByteString end) {
            return end == null || ORDER.compare(key, end) < 0;
        }
    }

    private Footprint() {}

    static Footprint of(Message request) {
        Footprint footprint = new Footprint();
        footprint.take(request);
        return footprint;
    }

    private void take(Message request) {
        switch (request) {
            case PutRequest put -> add(put.getKey(), ByteString.EMPTY);
            case DeleteRangeRequest delete -> add(delete.getKey(), delete.getRangeEnd());
            case RangeRequest range -> add(range.getKey(), range.getRangeEnd());
            case Compare compare -> add(compare.getKey(), compare.getRangeEnd());
            case TxnRequest txn -> {
                txn.getCompareList().forEach(this::take);
                txn.getSuccessList().forEach(this::take);
                txn.getFailureList().forEach(this::take);
            }
            case RequestOp operation -> operation.getAllFields().values().forEach(inner -> take((Message) inner));
            default -> add(ByteString.EMPTY, ZERO);
        }
    }

    private void add(ByteString key, ByteString end) {
        ranges.add(new Range(key, end.isEmpty() ? key.concat(ZERO) : end.equals(ZERO) ? null : end));
    }

    boolean overlaps(Footprint other) {
        return ranges.stream().anyMatch(range -> other.ranges.stream().anyMatch(range::overlaps));
    }
}
