package dev.quoin.backup.restore;

import dev.quoin.protocol.record.HistoryPart;
import dev.quoin.protocol.record.KeyChange;
import java.io.IOException;
import java.io.PrintStream;

/** Writes changes as length-delimited {@link HistoryPart} messages, between a first and a last message. */
public final class HistoryWriter implements ChangeFeed.Sink {
    private final PrintStream out;

    public HistoryWriter(PrintStream out) {
        this.out = out;
    }

    public void begin(long clusterId) throws IOException {
        write(HistoryPart.newBuilder().setClusterId(clusterId));
    }

    @Override
    public void accept(KeyChange change) throws IOException {
        write(HistoryPart.newBuilder().setChange(change));
    }

    public void end(long revision) throws IOException {
        write(HistoryPart.newBuilder().setEndRevision(revision));
    }

    private void write(HistoryPart.Builder part) throws IOException {
        part.build().writeDelimitedTo(out);
    }
}
