package dev.quoin.benchmarks.cluster;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.util.function.LongConsumer;

/**
 * A change of one object.
 *
 * @param value the new value; an empty value deletes the object
 * @param expectedRevision the object's current modification revision, or 0 for a new object
 * @param stored receives the object's modification revision from the response
 */
record Write(ByteString key, ByteString value, long expectedRevision, LongConsumer stored) {
    /** Returns the unconditional operation. {@code lease} is 0 for a key without a lease. */
    RequestOp operation(long lease) {
        RequestOp.Builder operation = RequestOp.newBuilder();
        if (value.isEmpty()) {
            operation.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
        } else {
            operation.setRequestPut(
                    PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease));
        }
        return operation.build();
    }

    /** Returns the API server's transaction. After a conflict, an update or deletion reads the current object. */
    TxnRequest guarded(long lease) {
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(expectedRevision))
                .addSuccess(operation(lease));
        if (expectedRevision != 0) {
            txn.addFailure(RequestOp.newBuilder()
                    .setRequestRange(RangeRequest.newBuilder().setKey(key)));
        }
        return txn.build();
    }
}
