package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.place.LogKey;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.RecordKind;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A batch of records that are appended together. This object also holds the linearizable reads that wait for the batch.
 * Those reads complete once this member has read the batch back from the log.
 */
final class Append {
    final List<Control> controls;
    final List<Proposal> commands = new ArrayList<>();
    List<Barriers.Read> reads;
    /** The sequence number of the first command. */
    final long first;

    final long begun;
    /** The term of the ordered commands in this append, or 0 if it has none. */
    long orderedTerm;

    private long bytes;
    /** The position of the last record, or 0 until the log acknowledges the append. */
    private long position;

    /** The checksum of the last record. */
    private int sum;

    Append(List<Control> controls, List<Barriers.Read> reads, long first, long begun) {
        this.controls = controls;
        this.reads = reads;
        this.first = first;
        this.begun = begun;
    }

    void add(Proposal proposal) {
        commands.add(proposal);
        if (proposal.ordered()) {
            orderedTerm = proposal.term();
        }
        bytes += proposal.command().length;
    }

    long bytes() {
        return bytes;
    }

    void acknowledged(long last) {
        position = last;
    }

    /** Returns true if this member is known to have read the last record at its acknowledged position. */
    boolean isIn(History history) {
        return history.at(position) == sum;
    }

    boolean isReadAt(long upTo) {
        return position > 0 && position <= upTo;
    }

    /** Returns the command with the given sequence number, or null if it belongs to another append. */
    @Nullable
    Proposal command(long number) {
        long at = number - first;
        return at >= 0 && at < commands.size() ? commands.get((int) at) : null;
    }

    /**
     * Encodes the records.
     *
     * @param mark supplies a record if the append would otherwise be empty
     */
    List<byte[]> records(Writer self, LogKey key, Supplier<LogRecord> mark) {
        List<byte[]> records = new ArrayList<>(controls.size() + commands.size() + 1);
        controls.forEach(control -> records.add(key.encrypt(control.record()).encode()));
        long number = first;
        for (Proposal command : commands) {

            LogRecord record = new LogRecord(RecordKind.COMMAND, self, command.term(), number, command.command());
            records.add(key.encrypt(record).encode());
            number++;
        }
        if (records.isEmpty()) {
            records.add(mark.get().encode());
        }
        sum = History.sum(records.getLast());
        return records;
    }
}
