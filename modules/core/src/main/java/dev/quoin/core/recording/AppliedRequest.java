package dev.quoin.core.recording;

import com.google.protobuf.UnsafeByteOperations;
import dev.quoin.core.response.Outcome;
import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.record.RecordedRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import java.nio.ByteBuffer;

/** An applied request and its outcome. */
record AppliedRequest(long index, long time, long revision, byte[] command, String error, boolean succeeded) {
    /** The approximate heap overhead per request, in addition to its command. */
    private static final int OVERHEAD = 100;

    static AppliedRequest of(long index, long time, long revision, byte[] command, Outcome outcome, boolean isTxn) {
        EtcdError error = outcome.error();
        byte[] response = outcome.response();
        return new AppliedRequest(
                index,
                time,
                revision,
                command,
                error == null ? "" : error.text(),
                isTxn && response != null && hasSucceeded(response));
    }

    /** Reads only the {@code succeeded} field, because a transaction's response can be large. */
    private static boolean hasSucceeded(byte[] response) {
        WireReader fields = new WireReader().reset(ByteBuffer.wrap(response));
        while (fields.next()) {
            if (fields.field() == TxnResponse.SUCCEEDED_FIELD_NUMBER) {
                return fields.bool();
            }
        }
        return false;
    }

    int size() {
        return command.length + OVERHEAD;
    }

    RecordedRequest message() {
        return RecordedRequest.newBuilder()
                .setIndex(index)
                .setTime(time)
                .setRevision(revision)
                .setError(error)
                .setSucceeded(succeeded)
                .setRequest(UnsafeByteOperations.unsafeWrap(command))
                .build();
    }
}
