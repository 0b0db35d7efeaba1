package dev.quoin.log.postgres;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.peer.Completion;
import java.util.List;

/** Records that wait to be appended. The anchor is empty if the append is unconditional. */
record Append(long known, byte[] anchor, List<byte[]> records, Completion<LogBatch> done) {
    long bytes() {
        return records.stream().mapToLong(record -> record.length).sum();
    }
}
