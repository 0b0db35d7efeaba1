package dev.quoin.api.log;

import java.util.List;

/**
 * A batch of records read from a shared log.
 *
 * @param first the position of the first record. If the requested record has been trimmed, {@code first} is greater
 *     than the requested position.
 * @param records the records, in position order and without gaps. The list can be empty only if the requested record
 *     has been trimmed. In that case, {@code first} is the lowest readable position. The arrays must not be modified.
 */
public record LogBatch(long first, List<byte[]> records) {
    /** Returns the position of the last record, or {@code first - 1} if there is none. */
    public long last() {
        return first + records.size() - 1;
    }
}
