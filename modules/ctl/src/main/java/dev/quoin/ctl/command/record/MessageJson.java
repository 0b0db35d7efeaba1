package dev.quoin.ctl.command.record;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Base64;
import java.util.List;

/**
 * Converts messages to and from human-readable JSON. Bytes that are valid UTF-8 are written as a string, and other
 * bytes as {@code {"base64": "..."}}. If values are omitted, only the length of each value is written, as
 * {@code value_size}. When the JSON is read back, such a value is filled with that many '0' characters.
 */
final class MessageJson {
    private static final String VALUE = "value";
    private static final String SIZE = "value_size";
    private static final String BASE64 = "base64";

    private MessageJson() {}

    static JsonObject of(Message message, boolean withValues) {
        JsonObject object = new JsonObject();
        message.getAllFields().forEach((field, value) -> {
            if (!withValues && isValue(field)) {
                object.addProperty(SIZE, ((ByteString) value).size());
            } else if (field.isRepeated()) {
                JsonArray all = new JsonArray();
                ((List<?>) value).forEach(each -> all.add(one(field, each, withValues)));
                object.add(field.getName(), all);
            } else {
                object.add(field.getName(), one(field, value, withValues));
            }
        });
        return object;
    }

    private static boolean isValue(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.BYTES && field.getName().equals(VALUE);
    }

    private static JsonElement one(FieldDescriptor field, Object value, boolean withValues) {
        return switch (field.getJavaType()) {
            case MESSAGE -> of((Message) value, withValues);
            case ENUM -> new JsonPrimitive(((EnumValueDescriptor) value).getName());
            case BYTE_STRING -> bytes((ByteString) value);
            case BOOLEAN -> new JsonPrimitive((Boolean) value);
            case STRING -> new JsonPrimitive((String) value);
            case INT, LONG, FLOAT, DOUBLE -> new JsonPrimitive((Number) value);
        };
    }

    private static JsonElement bytes(ByteString bytes) {
        if (bytes.isValidUtf8()) {
            return new JsonPrimitive(bytes.toStringUtf8());
        }
        JsonObject encoded = new JsonObject();
        encoded.addProperty(BASE64, Base64.getEncoder().encodeToString(bytes.toByteArray()));
        return encoded;
    }

    /**
     * Parses JSON that {@link #of} wrote.
     *
     * @throws IllegalArgumentException if a field or enum value is unknown; the message names it
     */
    static void read(JsonObject from, Message.Builder into) {
        from.entrySet().forEach(entry -> {
            boolean left = entry.getKey().equals(SIZE);
            FieldDescriptor field = into.getDescriptorForType().findFieldByName(left ? VALUE : entry.getKey());
            if (field == null) {
                throw new IllegalArgumentException("unknown field " + entry.getKey());
            }
            if (left) {
                into.setField(
                        field,
                        ByteString.copyFromUtf8("0".repeat(entry.getValue().getAsInt())));
            } else if (field.isRepeated()) {
                entry.getValue().getAsJsonArray().forEach(each -> into.addRepeatedField(field, one(field, each, into)));
            } else {
                into.setField(field, one(field, entry.getValue(), into));
            }
        });
    }

    private static Object one(FieldDescriptor field, JsonElement value, Message.Builder owner) {
        return switch (field.getJavaType()) {
            case MESSAGE -> {
                Message.Builder inner = owner.newBuilderForField(field);
                read(value.getAsJsonObject(), inner);
                yield inner.build();
            }
            case ENUM -> {
                EnumValueDescriptor known = field.getEnumType().findValueByName(value.getAsString());
                if (known == null) {
                    throw new IllegalArgumentException("unknown " + field.getName() + " " + value);
                }
                yield known;
            }
            case BYTE_STRING ->
                value.isJsonObject()
                        ? ByteString.copyFrom(Base64.getDecoder()
                                .decode(value.getAsJsonObject().get(BASE64).getAsString()))
                        : ByteString.copyFromUtf8(value.getAsString());
            case BOOLEAN -> value.getAsBoolean();
            case STRING -> value.getAsString();
            case INT -> value.getAsInt();
            case LONG -> value.getAsLong();
            case FLOAT -> value.getAsFloat();
            case DOUBLE -> value.getAsDouble();
        };
    }
}
