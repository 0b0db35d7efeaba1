package dev.quoin.core.kv;

import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.Wire;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.PutResponse;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Applies puts and deletions in a batch. All checks run before the first write. Used by the apply thread. */
public final class KeyWrites {
    private final Leases leases;
    private final KvCounts counts;
    private final KvRecord record = new KvRecord();

    public KeyWrites(Leases leases, KvCounts counts) {
        this.leases = leases;
        this.counts = counts;
    }

    /**
     * Checks a put against the state.
     *
     * @throws RequestException if the lease does not exist, or if the put asks to keep the current value or lease but
     *     the key does not exist
     */
    public void check(StoreView view, PutCommand put) {
        check(leases, view, put);
    }

    static void check(Leases leases, StoreView view, PutCommand put) {
        if (put.lease() != 0 && !leases.exists(view, put.lease())) {
            throw new RequestException(EtcdError.LEASE_NOT_FOUND);
        }
        if ((put.ignoreValue() || put.ignoreLease()) && view.head(put.key()) == null) {
            throw new RequestException(EtcdError.KEY_NOT_FOUND);
        }
    }

    /**
     * Applies a checked put.
     *
     * @return the previous version, or null
     */
    public byte @Nullable [] put(StoreTxn txn, PutCommand put) {
        counts.puts.increment();
        RequestSlice given = put.value();
        counts.putBytes.add(put.keyLength() + given.length());
        if (!put.ignoreValue() && !put.ignoreLease()) {
            return txn.put(put.key(), given.array(), given.offset(), given.length(), put.lease());
        }
        ByteBuffer head = txn.head(put.key());
        if (head == null) {
            throw new IllegalStateException("a checked put found no version");
        }
        record.read(head);
        long lease = put.ignoreLease() ? record.lease() : put.lease();
        byte[] value = put.ignoreValue() ? record.value() : given.copy();
        return txn.put(put.key(), value, 0, value.length, lease);
    }

    /**
     * Encodes the response to a put.
     *
     * @param previous the previous version, or null if the key is new
     */
    public static WireBuffer putResponse(
            WireBuffer header, PutCommand put, byte @Nullable [] previous, ResponseLimit limit) {
        WireBuffer out = new WireBuffer(header.size() + 2).message(PutResponse.HEADER_FIELD_NUMBER, header);
        if (put.prevKv() && previous != null && limit.admit(previous)) {
            out.message(PutResponse.PREV_KV_FIELD_NUMBER, previous);
        }
        return out;
    }

    /**
     * Deletes a range, and encodes the response.
     *
     * @param header encodes the header for the revision after the deletion
     */
    public ResponseParts deleteRange(
            StoreTxn txn, KeyRange range, boolean prevKv, TxnExecution.Headers header, ResponseLimit limit) {
        counts.deletions.increment();
        ResponseParts previous = new ResponseParts();
        long count = txn.delete(range, record -> {
            if (prevKv && limit.admit(record)) {
                int field = DeleteRangeResponse.PREV_KVS_FIELD_NUMBER;
                previous.append(new WireBuffer(Wire.lengthFieldSize(field, record.length)).message(field, record));
            }
        });
        WireBuffer encoded = header.encode(txn.revision());
        ResponseParts response = new ResponseParts()
                .append(new WireBuffer(encoded.size() + 8)
                        .message(DeleteRangeResponse.HEADER_FIELD_NUMBER, encoded)
                        .varint(DeleteRangeResponse.DELETED_FIELD_NUMBER, count));
        return limit.omitsRecords() ? response : response.append(previous);
    }
}
