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
     * Returns the member that got this member's vote in that term, or 0 for none, as in an engine without elections.
     */
    long vote();

    /**
     * Visits the entries in index order, from the first that the log still holds to the last, or to the last before the
     * damage. Overwritten entries are skipped. Commands are returned byte for byte as they were proposed.
     *
     * @throws ClusterException {@code CORRUPT} or {@code IO} for an entry that cannot be read any more
     */
    void forEach(Consumer<LoggedEntry> visitor);

    /**
     * Returns the corruption found in the log, if any, with its file and position. If the member is running, this may
     * be a write in progress, which is no longer reported after the log is reopened.
     */
    Optional<ClusterException> damage();

    /** Closes the files. */
    @Override
    void close();
}
