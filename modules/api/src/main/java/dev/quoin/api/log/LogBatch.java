package dev.quoin.api.log;

import java.util.List;

/**
 * A batch of records read from a shared log.
 *
 * @param first the position of the first record. It is greater than the requested position if the log has been trimmed
 *     up to there.
 * @param records the records, in position order and without gaps. The list is empty only if the log was trimmed beyond
 *     the requested position; {@code first} is then the lowest readable position. The arrays must not be modified.
 */
public record LogBatch(long first, List<byte[]> records) {}
