package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import java.util.function.Consumer;

/**
 * A control record of the engine.
 *
 * @param failed called if the append fails. The reason is {@code TIMEOUT} if the record may still reach the log
 */
record Control(LogRecord record, Consumer<Reason> failed) {
    /**
     * Creates a control record without a failure callback. The caller must append the record again if the expected
     * effect does not occur.
     */
    Control(LogRecord record) {
        this(record, reason -> {});
    }
}
