package dev.quoin.core.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.List;

/**
 * Reads and writes the fields that Quoin adds to etcd's messages. etcd skips them as unknown fields. They are not
 * declared in any {@code .proto} file, because clients would then see them in JSON and through reflection. Each message
 * has at most one such field. The complete list is:
 *
 * <ul>
 *   <li>{@code ClusterMemberAttrSetRequest}, fixed64: the member's data directory ID
 *   <li>{@code Attributes} of a member, string: its {@code SharedIds}
 *   <li>{@code Metadata} of an exported WAL, fixed64: the member's data directory ID
 *   <li>{@code ClusterVersionSetRequest}, varint: the rules that the state machine adopts
 *   <li>{@code AlarmRequest}, varint: present if a member raised the alarm automatically
 *   <li>{@code CompactionRequest}, varint: the format level of all members, as {@code CompactionRequests} encodes it
 *   <li>{@code InternalAuthenticateRequest}, string: the session of an external user
 *   <li>{@code LeaseCheckpointRequest}, string: a {@code BumpRequest}
 *   <li>{@code Member} in an addition, varint: the maximum number of learners in the cluster
 *   <li>{@code Member} in an update or a removal, string: the automatic repair that proposed the change
 *   <li>{@code MemberListResponse} to a peer, varint: present if the sender's history began with a restore
 *   <li>{@code MemberPromoteRequest}, string: the client's token, for a leader that runs etcd
 *   <li>{@code RequestHeader}, bytes: the trace mark of a traced request
 *   <li>{@code StatusResponse}, fixed64: the member's data directory ID, if the client has asked for it
 * </ul>
 */
public final class PrivateFields {
    /** The field number of every private field. */
    public static final int NUMBER = 1000;

    private PrivateFields() {}

    /** Sets the private field to a varint. */
    public static <B extends Message.Builder> B varint(B message, long value) {
        return put(message, Field.newBuilder().addVarint(value));
    }

    /** Sets the private field to a fixed64. */
    public static <B extends Message.Builder> B fixed64(B message, long value) {
        return put(message, Field.newBuilder().addFixed64(value));
    }

    /** Sets the private field to a string. */
    public static <B extends Message.Builder> B text(B message, String value) {
        return put(message, Field.newBuilder().addLengthDelimited(ByteString.copyFrom(value, UTF_8)));
    }

    private static <B extends Message.Builder> B put(B message, Field.Builder value) {
        message.setUnknownFields(
                UnknownFieldSet.newBuilder().addField(NUMBER, value.build()).build());
        return message;
    }

    /** Returns true if a message has the private field. */
    public static boolean isIn(Message message) {
        return message.getUnknownFields().hasField(NUMBER);
    }

    /** Returns the private varint field, or {@code none} if it is absent. */
    public static long varint(Message message, long none) {
        return last(message.getUnknownFields().getField(NUMBER).getVarintList(), none);
    }

    /** Returns the private fixed64 field, or {@code none} if it is absent. */
    public static long fixed64(Message message, long none) {
        return last(message.getUnknownFields().getField(NUMBER).getFixed64List(), none);
    }

    /** Returns the private string field, or an empty string if it is absent. */
    public static String text(Message message) {
        return last(message.getUnknownFields().getField(NUMBER).getLengthDelimitedList(), ByteString.EMPTY)
                .toStringUtf8();
    }

    /** Returns the last value, as protobuf does if a field occurs several times. */
    private static <T> T last(List<T> values, T none) {
        return values.isEmpty() ? none : values.getLast();
    }
}
