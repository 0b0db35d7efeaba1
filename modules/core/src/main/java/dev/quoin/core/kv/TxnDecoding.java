package dev.quoin.core.kv;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.quoin.core.answer.CallResponses;
import dev.quoin.core.answer.RequestException;
import dev.quoin.core.wire.WireException;
import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** Decodes transactions, which may be nested deeper than protobuf's default limit. */
public final class TxnDecoding {
    /**
     * The maximum nesting depth, regardless of the operation limit. Decoding and execution use stack for each level.
     */
    static final int MAX_LEVELS = 256;

    /**
     * The recursion limit for protobuf. Each transaction level nests two messages, and the innermost level also
     * contains a request.
     */
    private static final int MAX_MESSAGES = 2 * MAX_LEVELS + 8;

    private TxnDecoding() {}

    /**
     * Decodes a client's request.
     *
     * @throws RequestException if it is nested too deeply
     * @throws IllegalArgumentException if the bytes are not a transaction; the exception carries the error to send to
     *     the client
     */
    public static TxnRequest received(ByteBuffer request) {
        byte[] copy = new byte[request.remaining()];
        request.get(request.position(), copy);
        try {
            return parse(ByteBuffer.wrap(copy));
        } catch (InvalidProtocolBufferException e) {
            if (isTooDeep(request)) {
                throw new RequestException(EtcdError.TOO_MANY_OPS);
            }
            throw CallResponses.undecodable(e);
        }
    }

    /** Decodes a request from the log. Keys and values alias the buffer, which must never change. */
    public static TxnRequest parse(ByteBuffer request) throws InvalidProtocolBufferException {
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(request).newCodedInput();
        in.enableAliasing(true);
        in.setRecursionLimit(MAX_MESSAGES);
        try {
            TxnRequest txn = TxnRequest.parseFrom(in);
            in.checkLastTagWas(0);
            return txn;
        } catch (InvalidProtocolBufferException e) {
            throw e;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static boolean isTooDeep(ByteBuffer request) {
        try {
            return isDeeper(request, request.position(), request.limit(), MAX_LEVELS);
        } catch (WireException e) {
            return false;
        }
    }

    private static boolean isDeeper(ByteBuffer source, int from, int to, int levels) {
        if (levels == 0) {
            return true;
        }
        WireReader ops = new WireReader().reset(source, from, to);
        while (ops.next()) {
            boolean op =
                    ops.field() == TxnRequest.SUCCESS_FIELD_NUMBER || ops.field() == TxnRequest.FAILURE_FIELD_NUMBER;
            if (op && hasDeeper(source, ops.from(), ops.to(), levels - 1)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasDeeper(ByteBuffer source, int from, int to, int levels) {
        WireReader op = new WireReader().reset(source, from, to);
        while (op.next()) {
            if (op.field() == RequestOp.REQUEST_TXN_FIELD_NUMBER && isDeeper(source, op.from(), op.to(), levels)) {
                return true;
            }
        }
        return false;
    }
}
