package dev.quoin.core.inspect;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TextFormat;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;

/** Formats a request for log messages: on one line, without values or secrets, and truncated if it is long. */
public final class RequestText {
    private static final int MAX_LENGTH = 1024;

    private RequestText() {}

    /** Formats the command of a log entry. */
    public static String ofCommand(byte[] command) {
        try {
            InternalRaftRequest.Builder shown =
                    EntryText.withoutSecrets(InternalRaftRequest.parseFrom(command)).toBuilder();
            if (shown.hasPut()) {
                withoutValue(shown.getPutBuilder());
            }
            if (shown.hasTxn()) {
                withoutValues(shown.getTxnBuilder());
            }
            return cut(EntryText.text(shown));
        } catch (InvalidProtocolBufferException e) {
            return "undecodable: " + e.getMessage();
        }
    }

    /** Formats a key range. */
    public static String ofRange(byte[] key, byte[] end) {
        return cut("key:\"" + TextFormat.escapeBytes(key) + "\" range_end:\"" + TextFormat.escapeBytes(end) + "\"");
    }

    private static void withoutValue(PutRequest.Builder put) {
        put.setValue(ByteString.copyFromUtf8(put.getValue().size() + " bytes"));
    }

    private static void withoutValues(TxnRequest.Builder txn) {
        txn.getCompareBuilderList().stream()
                .filter(compare -> compare.hasValue())
                .forEach(compare -> compare.setValue(
                        ByteString.copyFromUtf8(compare.getValue().size() + " bytes")));
        txn.getSuccessBuilderList().forEach(RequestText::withoutValues);
        txn.getFailureBuilderList().forEach(RequestText::withoutValues);
    }

    private static void withoutValues(RequestOp.Builder operation) {
        if (operation.hasRequestPut()) {
            withoutValue(operation.getRequestPutBuilder());
        }
        if (operation.hasRequestTxn()) {
            withoutValues(operation.getRequestTxnBuilder());
        }
    }

    private static String cut(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...";
    }
}
