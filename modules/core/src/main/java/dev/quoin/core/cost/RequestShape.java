package dev.quoin.core.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.core.store.Keys;
import dev.quoin.core.wire.WireException;
import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the main key of an encoded request, and the kinds of its writes. The main key of a transaction has the prefix
 * that gets most of its written bytes, because a comparison or a small write often names a lock or an index. Without
 * writes, it is the first key. One thread may reuse an instance.
 */
public final class RequestShape {
    /** The numbers that ranges, deletions and watches share. A put has the same number for its key. */
    private static final int KEY = RangeRequest.KEY_FIELD_NUMBER;

    private static final int RANGE_END = RangeRequest.RANGE_END_FIELD_NUMBER;
    private static final int NO_FIELD = -1;
    /** Bounds the recursion. Transactions that are nested deeper are ignored. */
    private static final int MAX_DEPTH = 8;
    /** Bounds the memory for one transaction. The writes under further prefixes are weighed one by one. */
    private static final int MAX_PREFIXES = 1024;
    /** The weight of a range's deletion, which must outweigh a small put that accompanies it. */
    private static final int RANGE_DELETION_BYTES = 1024;

    private byte[] key = Keys.EMPTY;
    private int prefixLength;
    private @Nullable String loginName;
    private boolean puts;
    private boolean deletes;
    private boolean hasRangeEnd;
    private int writes;
    private int reads;

    // The position of the message that has the main key, and the numbers of its fields.
    private int from;
    private int to;
    private int keyField;
    private int endField;

    /** Reads a request without moving its position. A malformed request has no key; its handler reports it. */
    public RequestShape read(EtcdMethods method, ByteBuffer request) {
        key = Keys.EMPTY;
        prefixLength = 0;
        loginName = null;
        puts = method == EtcdMethods.KV_PUT;
        deletes = method == EtcdMethods.KV_DELETE_RANGE;
        keyField = NO_FIELD;
        writes = 0;
        reads = 0;
        try {
            switch (method) {
                case KV_PUT -> choose(request.position(), request.limit(), KEY, NO_FIELD);
                case KV_RANGE, KV_RANGE_STREAM, KV_DELETE_RANGE ->
                    choose(request.position(), request.limit(), KEY, RANGE_END);
                case KV_TXN -> txn(request, request.position(), request.limit(), 0, null);
                case WATCH -> watch(request);
                case AUTHENTICATE -> login(request);
                default -> {}
            }
            if (writes > 1) {
                chooseHeaviestPrefix(request);
            } else if (keyField != NO_FIELD) {
                readKey(request);
            }
        } catch (WireException e) {
            key = Keys.EMPTY;
            prefixLength = 0;
        }
        return this;
    }

    /** Reads a transaction with several writes a second time. */
    private void chooseHeaviestPrefix(ByteBuffer request) {
        Weights weights = new Weights();
        txn(request, request.position(), request.limit(), 0, weights);
        key = weights.heaviestKey;
        prefixLength = weights.heaviestPrefixLength;
    }

    /** The written bytes of a transaction by prefix. Of equal prefixes, the first to reach the weight is chosen. */
    private static final class Weights {
        private final Map<ByteBuffer, Long> bytesByPrefix = new HashMap<>();
        private long heaviestBytes = -1;
        private byte[] heaviestKey = Keys.EMPTY;
        private int heaviestPrefixLength;

        void add(byte[] key, int prefixLength, long bytes) {
            ByteBuffer prefix = ByteBuffer.wrap(key, 0, prefixLength);
            long total = bytesByPrefix.getOrDefault(prefix, 0L) + bytes;
            if (total > bytes || bytesByPrefix.size() < MAX_PREFIXES) {
                bytesByPrefix.put(prefix, total);
            }
            if (total > heaviestBytes) {
                heaviestBytes = total;
                heaviestKey = key;
                heaviestPrefixLength = prefixLength;
            }
        }
    }

    private void choose(int messageFrom, int messageTo, int messageKeyField, int messageEndField) {
        from = messageFrom;
        to = messageTo;
        keyField = messageKeyField;
        endField = messageEndField;
    }

    private void login(ByteBuffer request) {
        WireReader fields = new WireReader().reset(request);
        while (fields.next()) {
            if (fields.field() == AuthenticateRequest.NAME_FIELD_NUMBER) {
                int length = Math.min(fields.to() - fields.from(), CostKey.MAX_NAME_LENGTH);
                loginName = UTF_8.decode(request.slice(fields.from(), length)).toString();
            }
        }
    }

    private void watch(ByteBuffer request) {
        WireReader fields = new WireReader().reset(request);
        if (fields.next() && fields.field() == WatchRequest.CREATE_REQUEST_FIELD_NUMBER) {
            choose(fields.from(), fields.to(), KEY, RANGE_END);
        }
    }

    private void txn(ByteBuffer request, int txnFrom, int txnTo, int depth, @Nullable Weights weights) {
        WireReader fields = new WireReader().reset(request, txnFrom, txnTo);
        while (fields.next()) {
            int field = fields.field();
            if (field == TxnRequest.SUCCESS_FIELD_NUMBER || field == TxnRequest.FAILURE_FIELD_NUMBER) {
                operation(request, fields.from(), fields.to(), depth, weights);
            } else if (field == TxnRequest.COMPARE_FIELD_NUMBER && keyField == NO_FIELD) {
                choose(fields.from(), fields.to(), Compare.KEY_FIELD_NUMBER, Compare.RANGE_END_FIELD_NUMBER);
            }
        }
    }

    private void operation(
            ByteBuffer request, int operationFrom, int operationTo, int depth, @Nullable Weights weights) {
        WireReader operation = new WireReader().reset(request, operationFrom, operationTo);
        if (!operation.next()) {
            return;
        }
        int kind = operation.field();
        boolean isPut = kind == RequestOp.REQUEST_PUT_FIELD_NUMBER;
        boolean isDeletion = kind == RequestOp.REQUEST_DELETE_RANGE_FIELD_NUMBER;
        if (kind == RequestOp.REQUEST_TXN_FIELD_NUMBER) {
            if (depth < MAX_DEPTH) {
                txn(request, operation.from(), operation.to(), depth + 1, weights);
            }
        } else if (isPut || isDeletion) {
            writes += weights == null ? 1 : 0;
            choose(operation.from(), operation.to(), KEY, isPut ? NO_FIELD : RANGE_END);
            if (weights != null) {
                readKey(request);
                weights.add(key, prefixLength, hasRangeEnd ? RANGE_DELETION_BYTES : to - from);
            }
        } else {
            reads += weights == null ? 1 : 0;
            if (keyField == NO_FIELD) {
                choose(operation.from(), operation.to(), KEY, RANGE_END);
            }
        }
        puts |= isPut;
        deletes |= isDeletion;
    }

    private void readKey(ByteBuffer request) {
        WireReader fields = new WireReader().reset(request, from, to);
        int keyFrom = 0;
        int keyTo = 0;
        int endFrom = 0;
        int endTo = 0;
        while (fields.next()) {
            if (fields.field() == keyField) {
                keyFrom = fields.from();
                keyTo = fields.to();
            } else if (fields.field() == endField) {
                endFrom = fields.from();
                endTo = fields.to();
            }
        }
        key = new byte[Math.min(keyTo - keyFrom, KeyPrefix.MAX_BYTES)];
        request.get(keyFrom, key);
        hasRangeEnd = endFrom != endTo;
        int shared = hasRangeEnd ? KeyPrefix.sharedBytes(key, request, endFrom, endTo) : key.length;
        prefixLength = KeyPrefix.length(key, shared);
    }

    /** Returns a copy of the start of the main key, because the request is gone when the call ends. */
    public byte[] key() {
        return key;
    }

    public int prefixLength() {
        return prefixLength;
    }

    /** Returns the user that a login names, whether or not the password is right, or null for another request. */
    public @Nullable String loginName() {
        return loginName;
    }

    /** Returns the number of puts and deletions in a transaction, or 0 for another request. */
    public int txnWrites() {
        return writes;
    }

    /** Returns the number of ranges in a transaction, or 0 for another request. */
    public int txnReads() {
        return reads;
    }

    /** Returns true if the request may put keys. */
    public boolean puts() {
        return puts;
    }

    /** Returns true if the request may delete keys. */
    public boolean deletes() {
        return deletes;
    }
}
