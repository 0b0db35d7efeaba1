package dev.quoin.api.consensus;

import dev.quoin.api.peer.ClusterException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A point-in-time view of a member's log, opened by {@link ConsensusProvider#openLog}. The member may be running, and
 * is not disturbed.
 *
 * <p>Thread: one thread uses a reader.
 *
 * <p>Blocks: while the log is read.
 */
public interface LogReader extends AutoCloseable {
    /** Returns the commit index recorded in the log. Later entries may also be committed. */
    long commitIndex();

    /** Returns the latest term recorded in the log; 0 in an engine without terms. */
    long term();

    /**
     * Returns the ID of the member that this member voted for in {@link #term}. Returns 0 if it did not vote or the
     * engine has no elections.
     */
    long vote();

    /**
     * Visits all entries that the log still holds, in index order. If the log is damaged, the iteration stops before
     * the damage. Overwritten entries are skipped. Each command has exactly the bytes that were proposed.
     *
     * @throws ClusterException {@code CORRUPT} or {@code IO} if an entry can no longer be read
     */
    void forEach(Consumer<LoggedEntry> visitor);

    /**
     * Returns the corruption found in the log, if any, with its file and position. If the member is running, a write in
     * progress can look like corruption. In that case, a reader that is opened later no longer reports it.
     */
    Optional<ClusterException> damage();

    /** Closes the files. */
    @Override
    void close();
}
