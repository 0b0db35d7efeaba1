package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import java.util.function.Consumer;

/**
 * A control record of the engine.
 *
 * @param failed called if the append fails, with {@code TIMEOUT} if the record may still be appended
 */
record Control(LogRecord record, Consumer<Reason> failed) {
    /** Creates a record without a failure callback. Its owner appends it again if it has no effect. */
    Control(LogRecord record) {
        this(record, reason -> {});
    }
}
