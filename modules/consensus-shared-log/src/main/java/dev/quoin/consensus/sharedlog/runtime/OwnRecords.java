package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.record.Founding;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.RecordKind;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.util.function.Supplier;

/** Creates this process's control records. */
record OwnRecords(Writer self, MemberIdentity identity, Supplier<Progress> progress) {
    /** Creates a heartbeat that carries the last read position and the checksum of the record there. */
    LogRecord mark() {
        Progress now = progress.get();
        return LogRecord.mark(self, identity.clusterId(), now.position(), now.sum());
    }

    LogRecord founding(Founding founding) {
        return new LogRecord(RecordKind.FOUNDING, self, 0, 0, founding.encode());
    }

    /** Creates a record that proposes the log's key. */
    LogRecord key(byte[] header) {
        return new LogRecord(RecordKind.KEY, self, 0, identity.clusterId(), header);
    }

    LogRecord claim(long term) {
        return new LogRecord(RecordKind.CLAIM, self, term, 0);
    }

    /** Creates a report that this member's state is durable up to a position. */
    LogRecord durable(long position) {
        return new LogRecord(RecordKind.DURABLE, self, 0, position);
    }

    /** Creates a snapshot request; {@code earlierRequests} is the number of earlier requests. */
    LogRecord wanted(long request, long earlierRequests) {
        return new LogRecord(RecordKind.WANTED, self, request, earlierRequests);
    }
}
