package dev.quoin.api.log;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import java.util.List;

/**
 * A log that is kept outside the cluster: all members append to it and read it. Records are opaque to the log. Each
 * record has a position. Positions start at 1 and have no gaps.
 *
 * <p>A record is durable as soon as the log acknowledges it or any member reads it. A durable record keeps its position
 * until it is trimmed. If an append starts after a record has been acknowledged or read, the appended records get
 * higher positions than that record. Concurrent appends may be stored in any order.
 *
 * <p>Thread: any thread may call any method. Completions run on the log's threads, or on the caller's thread before the
 * method returns. Completions do not block.
 *
 * <p>Blocks: only {@link #close} does.
 *
 * <p>Errors: {@link ClusterException} with a one-line message that names the service and its error. The message is
 * shown to the operator verbatim.
 */
public interface SharedLog extends AutoCloseable {
    /** The maximum size of a record, in bytes. Every log accepts records up to this size. */
    int MAX_RECORD_BYTES = 16 << 20;

    /**
     * Appends records to the log. The log rejects the append if it has lost a record that the caller has already read.
     * The new records are stored at most once and in order, but may be interleaved with the records of other appends.
     * If the call fails, some of the records may have been stored. The caller may pipeline appends, and the log may
     * batch appends.
     *
     * <p>Durability: once the append completes, the records survive the loss of any one machine of the service.
     *
     * @param known a position that the caller has read, or 0. If the log ends before this position, the log has lost
     *     records, and it rejects the append.
     * @param records at least one, each non-empty; neither the list nor the arrays may be modified afterwards
     * @param done receives the position of the last record. The call fails with {@code IO} if it is certain that
     *     nothing was appended, with {@code TIMEOUT} if the outcome is unknown, and with {@code STOPPED} after close.
     *     It fails with {@code CORRUPT} if the log ends before {@code known}. It fails with {@code UNSUPPORTED} while
     *     the service has a configuration that can lose acknowledged writes. {@code CORRUPT} and {@code UNSUPPORTED}
     *     mean that nothing was appended. Once the request may have been sent, only errors that are known to precede
     *     the write make that certain. Any other error, including an unknown one, must be reported as {@code TIMEOUT}.
     */
    void append(long known, List<byte[]> records, Completion<Long> done);

    /**
     * Appends records only if the log still holds a record that the caller has read. The check and the append are
     * atomic, so the records cannot enter a log that has lost that record and has grown again. The default skips the
     * check.
     *
     * @param anchor the first bytes of the record at {@code known}; not empty
     * @param done also fails with {@code IO} if that record is trimmed or starts with other bytes
     * @see #append(long, List, Completion)
     */
    default void appendAnchored(long known, byte[] anchor, List<byte[]> records, Completion<Long> done) {
        append(known, records, done);
    }

    /**
     * Appends records as {@link #appendAnchored} does, and returns the end of the log. If that reaches back to the
     * anchor, the caller can apply its records without waiting for a read. The default returns only the last record.
     *
     * @param done receives consecutive, durable records that end with the last appended one. Only a log that has
     *     checked the anchor may return more than that record. It should add at most a few dozen small records of other
     *     appends.
     */
    default void appendAndRead(long known, byte[] anchor, List<byte[]> records, Completion<LogBatch> done) {
        appendAnchored(known, anchor, records, new Completion<>() {
            @Override
            public void done(Long position) {
                done.done(new LogBatch(position, List.of(records.getLast())));
            }

            @Override
            public void failed(ClusterException cause) {
                done.failed(cause);
            }
        });
    }

    /**
     * Returns one line that distinguishes this log from its copies, and that a failover does not change. A member
     * stores it, and serves from a log with another identity only after its peers have confirmed that log. Members may
     * have different identities for one log. The text is shown to the operator, so it must hold no secret.
     *
     * <p>The result must not change after the service has responded to a call. If a later connection reaches another
     * log, calls must fail with {@code CORRUPT}. If that log has every record that this client has seen, the plugin may
     * end the process instead, so that a restart moves the member. With the default, members cannot tell a copy from
     * the original.
     */
    default String identity() {
        return "";
    }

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
     * @param upTo the last position to discard. The call has no effect if that position is already trimmed.
     * @param done receives the position. The call fails in the same ways as {@link #append}, and a failed call may be
     *     retried.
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
