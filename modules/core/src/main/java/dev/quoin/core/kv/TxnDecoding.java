package dev.quoin.core.kv;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.wire.Nesting;
import dev.quoin.core.wire.PlainEncoding;
import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.List;

/** Decodes transactions, which may be nested deeper than protobuf's default limit. */
public final class TxnDecoding {
    /**
     * The maximum nesting depth, regardless of the operation limit. Decoding and execution use stack for each level.
     */
    static final int MAX_LEVELS = 256;

    /**
     * The maximum number of comparisons and operations on all levels together, unless the operation limit allows more
     * on one level. Every member decodes the transaction, and needs about 200 bytes of heap for each.
     */
    static final int MAX_ELEMENTS = 32_768;

    /**
     * The recursion limit for protobuf. Each transaction level nests two messages, and the innermost level also
     * contains a request.
     */
    private static final int MAX_MESSAGES = 2 * MAX_LEVELS + 8;

    private static final Parser<TxnRequest> PARSER = DiscardUnknownFieldsParser.wrap(TxnRequest.parser());

    private TxnDecoding() {}

    /**
     * A client's transaction.
     *
     * @param canonical the encoding to log: the client's buffer, unless its encoding is unusual
     * @param elements the number of comparisons and operations on all levels
     * @param namesRevision true if a range on any level names a revision
     */
    public record Received(TxnRequest txn, ByteBuffer canonical, int elements, boolean namesRevision) {}

    /**
     * Decodes and {@linkplain TxnChecks checks} a client's request.
     *
     * @throws RequestException if the transaction is invalid, nested too deeply, or has too many operations
     * @throws IllegalArgumentException if the bytes are not a transaction; the exception carries the error to send to
     *     the client
     */
    public static Received received(ByteBuffer request, int maxOps) {
        ByteBuffer plain = PlainEncoding.of(Nesting.TXN, request);
        int elements = count(Nesting.TXN, new WireReader(), plain, plain.position(), plain.limit(), MAX_LEVELS);
        if (elements > Math.max(MAX_ELEMENTS, 3L * maxOps)) {
            throw new RequestException(EtcdError.TOO_MANY_OPS);
        }
        byte[] copy = new byte[plain.remaining()];
        plain.get(plain.position(), copy);
        TxnRequest txn = Decoding.parse(() -> parse(ByteBuffer.wrap(copy)));
        boolean namesRevision = TxnChecks.check(txn, maxOps);
        // Only a negative enum has an encoding that is shorter than the canonical one. Without one, equal sizes prove
        // that the request has no unknown, repeated, default or padded field.
        boolean isCanonical = txn.getSerializedSize() == copy.length && !hasNegativeEnum(txn);
        return new Received(txn, isCanonical ? plain : ByteBuffer.wrap(txn.toByteArray()), elements, namesRevision);
    }

    /** Decodes a request in a plain encoding. Keys and values alias the buffer, which must never change. */
    public static TxnRequest parse(ByteBuffer request) throws InvalidProtocolBufferException {
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(request).newCodedInput();
        in.enableAliasing(true);
        in.setRecursionLimit(MAX_MESSAGES);
        return PARSER.parseFrom(in);
    }

    /** Counts comparisons and operations without decoding them, and checks the nesting depth. */
    private static int count(Nesting nesting, WireReader fields, ByteBuffer source, int from, int to, int levels) {
        if (nesting == Nesting.TXN && levels == 0) {
            throw new RequestException(EtcdError.TOO_MANY_OPS);
        }
        int elements = 0;
        fields.reset(source, from, to);
        while (fields.next()) {
            Nesting inner = fields.isLengthDelimited() ? nesting.of(fields.field()) : null;
            if (inner != null && nesting == Nesting.TXN) {
                elements++;
            }
            if (inner != null && inner != Nesting.FLAT) {
                int end = fields.to();
                elements +=
                        count(inner, fields, source, fields.from(), end, inner == Nesting.TXN ? levels - 1 : levels);
                fields.reset(source, end, to);
            }
        }
        return elements;
    }

    /** Examines only the comparisons, because the enums of ranges were checked. */
    private static boolean hasNegativeEnum(TxnRequest txn) {
        for (int i = 0; i < txn.getCompareCount(); i++) {
            Compare compare = txn.getCompare(i);
            if (compare.getResultValue() < 0 || compare.getTargetValue() < 0) {
                return true;
            }
        }
        return hasNegativeEnum(txn.getSuccessList()) || hasNegativeEnum(txn.getFailureList());
    }

    private static boolean hasNegativeEnum(List<RequestOp> operations) {
        for (int i = 0; i < operations.size(); i++) {
            RequestOp operation = operations.get(i);
            if (operation.hasRequestTxn() && hasNegativeEnum(operation.getRequestTxn())) {
                return true;
            }
        }
        return false;
    }
}
