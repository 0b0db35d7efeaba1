package dev.quoin.core.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;

/**
 * etcd's wrapper for lease time-to-live requests and responses between peers. The wrapped message is its only field.
 */
final class EtcdWrapped {
    private static final int FIELD = 1;

    private EtcdWrapped() {}

    static byte[] of(byte[] message) {
        UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(message))
                .build();
        return UnknownFieldSet.newBuilder().addField(FIELD, field).build().toByteArray();
    }

    static byte[] in(byte[] wrapped) throws InvalidProtocolBufferException {
        List<ByteString> found =
                UnknownFieldSet.parseFrom(wrapped).getField(FIELD).getLengthDelimitedList();
        return found.isEmpty() ? new byte[0] : found.getLast().toByteArray();
    }
}
