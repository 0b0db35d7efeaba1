package dev.quoin.transport.http.json;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;

/**
 * Parses JSON requests. Like etcd's gateway, this parser rejects unquoted names and quoted booleans, although
 * protobuf's Java library accepts both. Unknown fields and unknown enum names are skipped.
 *
 * <p>The parser writes the protobuf encoding directly. Message objects would need many times the size of the JSON.
 */
public final class RequestJson {
    /** Matches protobuf's own recursion limit. */
    private static final int MAX_DEPTH = 100;

    private final JsonReader reader;

    private RequestJson(Reader json) {
        reader = new JsonReader(json);
        reader.setStrictness(Strictness.STRICT);
        reader.setNestingLimit(2 * MAX_DEPTH);
    }

    /**
     * Returns the canonical protobuf encoding of the first JSON value, and ignores the rest. Blank input yields an
     * empty message. Stops reading at the first error.
     *
     * @param prototype determines the message type
     * @throws JsonException if the value is not an object that matches the type
     */
    public static byte[] encode(Reader json, Message prototype) throws JsonException {
        RequestJson request = new RequestJson(json);
        try {
            return request.isBlank() ? new byte[0] : request.message(prototype.getDescriptorForType(), 0);
        } catch (EOFException e) {
            throw new JsonException("unexpected EOF");
        } catch (IOException | IllegalStateException e) {
            throw new JsonException(plain(String.valueOf(e.getMessage())));
        }
    }

    private boolean isBlank() throws IOException {
        try {
            return reader.peek() == JsonToken.END_DOCUMENT;
        } catch (EOFException e) {
            return true;
        }
    }

    /** Shortens a Gson error message, removing its advice to be lenient and its troubleshooting URL. */
    private static String plain(String text) {
        String line = text.lines().findFirst().orElse("");
        int place = line.indexOf(" at line ");
        return line.startsWith("Use JsonReader") && place >= 0 ? "invalid JSON" + line.substring(place) : line;
    }

    private byte[] message(Descriptor type, int depth) throws IOException, JsonException {
        if (depth > MAX_DEPTH) {
            throw new JsonException("proto: exceeded max recursion depth");
        }
        if (reader.peek() != JsonToken.BEGIN_OBJECT) {
            throw new JsonException("proto: syntax error: unexpected token " + raw());
        }
        MessageEncoder message = new MessageEncoder();
        reader.beginObject();
        while (reader.hasNext()) {
            String name = reader.nextName();
            FieldDescriptor field = FieldNames.find(type, name);
            if (field == null || reader.peek() == JsonToken.NULL) {
                reader.skipValue();
            } else {
                requireFirst(message, field, name);
                field(message, field, name, depth);
            }
        }
        reader.endObject();
        return message.toByteArray();
    }

    private static void requireFirst(MessageEncoder message, FieldDescriptor field, String name) throws JsonException {
        if ((field.isRepeated() || field.hasPresence()) && message.has(field)) {
            throw new JsonException("proto: duplicate field \"" + name + "\"");
        }
        if (field.getContainingOneof() != null && message.hasOneof(field.getContainingOneof())) {
            throw new JsonException("proto: error parsing \"" + name + "\", oneof "
                    + field.getContainingOneof().getFullName() + " is already set");
        }
    }

    private void field(MessageEncoder message, FieldDescriptor field, String name, int depth)
            throws IOException, JsonException {
        if (!field.isRepeated()) {
            Object value = value(field, name, depth);
            if (value != ScalarJson.UNKNOWN) {
                message.add(field, value);
            }
            return;
        }
        if (reader.peek() != JsonToken.BEGIN_ARRAY) {
            throw new JsonException("proto: syntax error: unexpected token " + raw());
        }
        reader.beginArray();
        while (reader.hasNext()) {
            Object value = value(field, name, depth);
            if (value != ScalarJson.UNKNOWN) {
                message.add(field, value);
            }
        }
        reader.endArray();
    }

    private Object value(FieldDescriptor field, String name, int depth) throws IOException, JsonException {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            return message(field.getMessageType(), depth + 1);
        }
        JsonToken token = reader.peek();
        boolean simple = token == JsonToken.STRING || token == JsonToken.NUMBER || token == JsonToken.BOOLEAN;
        if (!simple) {
            throw ScalarJson.invalid(field, name, raw());
        }
        String text = token == JsonToken.BOOLEAN ? Boolean.toString(reader.nextBoolean()) : reader.nextString();
        return ScalarJson.read(field, name, token, text);
    }

    /** Returns the text of the next token, for error messages. */
    private String raw() throws IOException {
        return switch (reader.peek()) {
            case BEGIN_OBJECT -> "{";
            case BEGIN_ARRAY -> "[";
            case STRING -> "\"" + reader.nextString() + "\"";
            case NUMBER -> reader.nextString();
            case BOOLEAN -> Boolean.toString(reader.nextBoolean());
            case NULL -> "null";
            default -> "EOF";
        };
    }
}
