package dev.quoin.server.utl;

import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.peer.ClusterException;
import java.util.Optional;
import java.util.function.Consumer;

/** An empty log, for a member whose log is stored externally. */
record EmptyLogReader() implements LogReader {
    @Override
    public long commitIndex() {
        return 0;
    }

    @Override
    public long term() {
        return 0;
    }

    @Override
    public long vote() {
        return 0;
    }

    @Override
    public void forEach(Consumer<LoggedEntry> visitor) {
        // The log has no entries.
    }

    @Override
    public Optional<ClusterException> damage() {
        return Optional.empty();
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
