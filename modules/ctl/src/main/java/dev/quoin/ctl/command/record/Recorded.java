package dev.quoin.ctl.command.record;

import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.record.RecordedRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import java.time.Instant;
import java.util.Set;

/**
 * A recorded request, which is one line of a recording.
 *
 * @param index the log index
 * @param time when the request was applied, in milliseconds since the epoch
 * @param user the user who sent the request, or empty if anonymous
 * @param revision the store's revision after the request
 * @param error the error response, or empty on success
 * @param succeeded whether a transaction took its success branch
 * @param request the request
 */
record Recorded(long index, long time, String user, long revision, String error, boolean succeeded, Message request) {
    private static final Set<String> ABOUT = Set.of("index", "time", "user", "revision", "error", "succeeded");

    static Recorded of(RecordedRequest recorded) throws InvalidProtocolBufferException {
        InternalRaftRequest entry = InternalRaftRequest.parseFrom(recorded.getRequest());
        Message request = entry.getAllFields().entrySet().stream()
                .filter(field -> field.getKey().getNumber() != InternalRaftRequest.ID_FIELD_NUMBER
                        && field.getKey().getNumber() != InternalRaftRequest.HEADER_FIELD_NUMBER)
                .map(field -> (Message) field.getValue())
                .findFirst()
                .orElseThrow(() -> new InvalidProtocolBufferException("log entry without a request"));
        return new Recorded(
                recorded.getIndex(),
                recorded.getTime(),
                entry.getHeader().getUsername(),
                recorded.getRevision(),
                recorded.getError(),
                recorded.getSucceeded(),
                request);
    }

    /**
     * Returns this request in the form needed by a recording that omits values. A replay of such a recording cannot
     * evaluate comparisons of values. A transaction that compares values is therefore replaced by the branch that it
     * took.
     */
    Recorded withTakenBranch() {
        if (!(request instanceof TxnRequest txn)
                || txn.getCompareList().stream().noneMatch(Compare::hasValue)
                || !error.isEmpty()) {
            return this;
        }
        TxnRequest taken = TxnRequest.newBuilder()
                .addAllSuccess(succeeded ? txn.getSuccessList() : txn.getFailureList())
                .build();
        return new Recorded(index, time, user, revision, error, true, taken);
    }

    JsonObject json(boolean withValues) {
        JsonObject line = new JsonObject();
        line.addProperty("index", index);
        line.addProperty("time", Instant.ofEpochMilli(time).toString());
        if (!user.isEmpty()) {
            line.addProperty("user", user);
        }
        line.addProperty("revision", revision);
        if (!error.isEmpty()) {
            line.addProperty("error", error);
        }
        if (request instanceof TxnRequest) {
            line.addProperty("succeeded", succeeded);
        }
        line.add(field(request).getName(), MessageJson.of(request, withValues));
        return line;
    }

    private static FieldDescriptor field(Message request) {
        return InternalRaftRequest.getDescriptor().getFields().stream()
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && field.getMessageType() == request.getDescriptorForType())
                .findFirst()
                .orElseThrow();
    }

    /**
     * Parses a line of a recording.
     *
     * @throws RuntimeException if the line is not a valid recorded request
     */
    static Recorded of(JsonObject line) {
        String operation = line.keySet().stream()
                .filter(name -> !ABOUT.contains(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no request"));
        InternalRaftRequest.Builder entry = InternalRaftRequest.newBuilder();
        JsonObject request = new JsonObject();
        request.add(operation, line.get(operation));
        MessageJson.read(request, entry);
        return new Recorded(
                line.get("index").getAsLong(),
                Instant.parse(line.get("time").getAsString()).toEpochMilli(),
                line.has("user") ? line.get("user").getAsString() : "",
                line.get("revision").getAsLong(),
                line.has("error") ? line.get("error").getAsString() : "",
                line.has("succeeded") && line.get("succeeded").getAsBoolean(),
                (Message) entry.getField(InternalRaftRequest.getDescriptor().findFieldByName(operation)));
    }

    /**
     * Returns true if a store at revision {@code state} is known to include the effect of this request. Some requests,
     * such as a lease grant, may leave the revision unchanged. If such a request has exactly the revision
     * {@code state}, the store may or may not include it. Such a request therefore counts as included only if its
     * revision is lower than {@code state}.
     */
    boolean isIn(long state) {
        boolean changesKeys =
                request instanceof TxnRequest || request instanceof PutRequest || request instanceof DeleteRangeRequest;
        return revision < state || changesKeys && revision == state;
    }
}
