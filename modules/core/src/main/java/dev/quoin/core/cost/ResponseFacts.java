package dev.quoin.core.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.core.wire.WireException;
import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.protocol.rpc.ResponseOp;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.protocol.rpc.WatchResponse;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads single fields of this member's encoded responses, without moving their position. */
public final class ResponseFacts {
    private static final int MAX_DEPTH = 8;

    /** A longer message of a stream has events, and is not read. */
    private static final int MAX_REFUSAL_BYTES = 256;

    private ResponseFacts() {}

    /**
     * Returns the number of keys that a deletion or a transaction has deleted, or 0 for a piece of a response. A
     * transaction whose deletion is overridden by a later field is read-only, and may be answered in pieces.
     */
    public static long deletedKeys(EtcdMethods method, ByteBuffer response) {
        try {
            return method == EtcdMethods.KV_TXN
                    ? deletedByTxn(response, response.position(), response.limit(), 0)
                    : number(response, response.position(), response.limit(), DeleteRangeResponse.DELETED_FIELD_NUMBER);
        } catch (WireException e) {
            return 0;
        }
    }

    private static long deletedByTxn(ByteBuffer response, int from, int to, int depth) {
        long deleted = 0;
        WireReader fields = new WireReader().reset(response, from, to);
        WireReader result = new WireReader();
        while (depth <= MAX_DEPTH && fields.next()) {
            if (fields.field() == TxnResponse.RESPONSES_FIELD_NUMBER
                    && result.reset(response, fields.from(), fields.to()).next()) {
                deleted += switch (result.field()) {
                    case ResponseOp.RESPONSE_DELETE_RANGE_FIELD_NUMBER ->
                        number(response, result.from(), result.to(), DeleteRangeResponse.DELETED_FIELD_NUMBER);
                    case ResponseOp.RESPONSE_TXN_FIELD_NUMBER ->
                        deletedByTxn(response, result.from(), result.to(), depth + 1);
                    default -> 0;
                };
            }
        }
        return deleted;
    }

    /** Returns the revision in the header, which is the first field of a response, or 0 for a piece of a response. */
    public static long revision(ByteBuffer response) {
        try {
            WireReader fields = new WireReader().reset(response);
            return fields.next() && fields.field() == TxnResponse.HEADER_FIELD_NUMBER
                    ? number(response, fields.from(), fields.to(), ResponseHeader.REVISION_FIELD_NUMBER)
                    : 0;
        } catch (WireException e) {
            return 0;
        }
    }

    /** Returns the error with which a stream's message cancels a watch or denies a renewal, or null if it does not. */
    public static @Nullable String refusal(EtcdMethods method, ByteBuffer message) {
        if (message.remaining() > MAX_REFUSAL_BYTES) {
            return null;
        }
        try {
            return switch (method) {
                case WATCH -> cancelReason(message);
                case LEASE_KEEP_ALIVE ->
                    number(message, message.position(), message.limit(), LeaseKeepAliveResponse.TTL_FIELD_NUMBER) > 0
                            ? null
                            : EtcdError.LEASE_NOT_FOUND.text();
                default -> null;
            };
        } catch (WireException e) {
            return null;
        }
    }

    private static @Nullable String cancelReason(ByteBuffer message) {
        WireReader fields = new WireReader().reset(message);
        while (fields.next()) {
            if (fields.field() == WatchResponse.COMPACT_REVISION_FIELD_NUMBER) {
                return EtcdError.COMPACTED.text();
            }
            if (fields.field() == WatchResponse.CANCEL_REASON_FIELD_NUMBER) {
                return UTF_8.decode(message.slice(fields.from(), fields.to() - fields.from()))
                        .toString();
            }
        }
        return null;
    }

    public static long grantedLease(ByteBuffer response) {
        return number(response, response.position(), response.limit(), LeaseGrantResponse.ID_FIELD_NUMBER);
    }

    private static long number(ByteBuffer message, int from, int to, int field) {
        WireReader fields = new WireReader().reset(message, from, to);
        while (fields.next()) {
            if (fields.field() == field) {
                return fields.number();
            }
        }
        return 0;
    }
}
