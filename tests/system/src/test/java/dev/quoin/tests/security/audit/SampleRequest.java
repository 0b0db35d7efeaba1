package dev.quoin.tests.security.audit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds a request of any type with every field set. Passwords and values are set to {@link #SECRET}. */
final class SampleRequest {
    static final String SECRET = "SECRET";

    private static final Set<String> SECRETS = Set.of("value", "password", "hashedPassword");
    private static final int DEEPEST = 3;

    private SampleRequest() {}

    static Message of(Message empty) {
        return fill(empty.newBuilderForType(), 0).build();
    }

    private static Message.Builder fill(Message.Builder message, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            Object value = value(message, field, depth);
            if (value == null || field.isMapField()) {
                continue;
            }
            if (field.isRepeated()) {
                message.addRepeatedField(field, value);
            } else {
                message.setField(field, value);
            }
        }
        return message;
    }

    private static @Nullable Object value(Message.Builder message, FieldDescriptor field, int depth) {
        String text = SECRETS.contains(field.getName()) ? SECRET : "the-" + field.getName();
        return switch (field.getJavaType()) {
            case STRING -> text;
            case BYTE_STRING -> ByteString.copyFromUtf8(text);
            case INT -> 7;
            case LONG -> 7L;
            case BOOLEAN -> false;
            case ENUM -> field.getEnumType().getValues().getFirst();
            case MESSAGE ->
                depth == DEEPEST || field.isMapField()
                        ? null
                        : fill(message.newBuilderForField(field), depth + 1).build();
            default -> null;
        };
    }
}
