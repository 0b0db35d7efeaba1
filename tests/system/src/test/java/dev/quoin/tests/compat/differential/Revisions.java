package dev.quoin.tests.compat.differential;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import java.util.List;

/**
 * Handles the revisions in requests and responses. A request is generated for one store revision, but may later run at
 * another. This class shifts the revisions in such a request. It also reads the current revision from a response.
 */
final class Revisions {

    /** Revisions further than this from the current revision are not shifted. */
    private static final long NEAR = 300;

    private Revisions() {}

    static Message moved(Message message, long from, long to) {
        Message.Builder moved = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (field.getJavaType() == JavaType.MESSAGE) {
                move(moved, field, value, from, to);
            } else if (field.getJavaType() == JavaType.LONG && field.getName().endsWith("revision")) {
                moved.setField(field, moved((Long) value, from, to));
            }
        });
        return moved.build();
    }

    private static void move(Message.Builder moved, FieldDescriptor field, Object value, long from, long to) {
        if (field.isRepeated()) {
            List<?> all = (List<?>) value;
            for (int i = 0; i < all.size(); i++) {
                moved.setRepeatedField(field, i, moved((Message) all.get(i), from, to));
            }
        } else {
            moved.setField(field, moved((Message) value, from, to));
        }
    }

    private static long moved(long revision, long from, long to) {
        return revision <= 0 || Math.abs(revision - from) > NEAR ? revision : Math.max(1, revision - from + to);
    }

    /** Returns the revision in the response header, or 0 if there is no header. */
    static long headerRevision(Message response) {
        FieldDescriptor header = response.getDescriptorForType().findFieldByName("header");
        return header != null
                        && response.getField(header) instanceof dev.quoin.protocol.rpc.ResponseHeader headerRevision
                ? headerRevision.getRevision()
                : 0;
    }
}
