package dev.quoin.api.log;

import dev.quoin.api.peer.Completion;
import java.util.List;

/**
 * A log that is kept outside the cluster: all members append to it and read it. Records are opaque to the log. Each has
 * a position; the first is 1, and there are no gaps.
 *
 * <p>A record that has been acknowledged, or read by any member, is durable and keeps its position until it is trimmed.
 * An append that starts after another was acknowledged, or read by any member, gets higher positions. Concurrent
 * appends may be stored in any order.
 *
 * <p>Thread: any thread may call any method. Completions run on threads of the log, or on the caller's before the
 * method returns; they do not block.
 *
 * <p>Blocks: only {@link #close} does.
 *
 * <p>Errors: {@link dev.quoin.api.peer.ClusterException} with one line that names the service and its error. It is
 * shown to the operator verbatim.
 */
public interface SharedLog extends AutoCloseable {
    /** The record size, in bytes, up to which a log accepts records. */
    int MAX_RECORD_BYTES = 16 << 20;

    /**
     * Appends records, provided that the log still holds everything the caller has seen. The records are stored at most
     * once and in order, but may be interleaved with those of other appends. If the call fails, some of them may have
     * been stored. The caller may pipeline appends, and the log may batch them.
     *
     * <p>Durability: the records survive the loss of any one machine of the service when this completes.
     *
     * @param known a position that the caller has read, or 0. A log that ends before it has lost records, and accepts
     *     no new ones.
     * @param records at least one, each non-empty; neither the list nor the arrays may be modified afterwards
     * @param done receives the position of the last record; fails with {@code IO} if it is certain that nothing was
     *     appended, with {@code TIMEOUT} if the outcome is unknown, with {@code CORRUPT} if the log ends before
     *     {@code known} (nothing was appended), with {@code UNSUPPORTED} while the service is configured so that it may
     *     lose acknowledged writes (nothing was appended), and with {@code STOPPED} after close
     */
    void append(long known, List<byte[]> records, Completion<Long> done);

    /**
     * Reads the records after a position, waiting until there are any. The caller starts a read only after the previous
     * one has completed.
     *
     * @param after the position before the first wanted record; 0 reads from the beginning
     * @param maxBytes the maximum total size of the records; a larger first record is returned alone
     * @param done receives the records, immediately if there are any; fails with {@code IO} if the service is
     *     unreachable, with {@code CORRUPT} if the log ends before {@code after}, which means that it has lost records,
     *     and with {@code STOPPED} after close
     */
    void read(long after, int maxBytes, Completion<LogBatch> done);

    /**
     * Discards a prefix of the log. Position numbering continues, even if no record remains. The service may free the
     * space later.
     *
     * @param upTo the last position to discard; has no effect if it is already trimmed
     * @param done receives the position; fails like {@link #append}, and may then be retried
     */
    void trim(long upTo, Completion<Long> done);

    /**
     * Closes the connections and stops the threads. Pending calls fail with {@code STOPPED}; the outcome of a pending
     * append is unknown. Further calls have no effect.
     *
     * <p>Blocks: until the threads have stopped, for at most a few seconds.
     */
    @Override
    void close();
}
