package dev.quoin.transport.http.json;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** Builds the canonical protobuf encoding of one message from fields that arrive in any order. Not thread-safe. */
final class MessageEncoder {
    private static final Comparator<FieldDescriptor> BY_NUMBER = Comparator.comparingInt(FieldDescriptor::getNumber);

    /** The encoding of each field. A packed field has no tag or length yet. */
    private final Map<FieldDescriptor, ByteArrayOutputStream> fields = new TreeMap<>(BY_NUMBER);

    boolean has(FieldDescriptor field) {
        return fields.containsKey(field);
    }

    boolean hasOneof(OneofDescriptor oneof) {
        return oneof.getFields().stream().anyMatch(this::has);
    }

    /** Sets a field, or appends to a repeated field. The value of a message field is its encoding. */
    void add(FieldDescriptor field, Object value) throws IOException {
        if (!field.isRepeated()) {
            fields.remove(field);
        }
        switch (value) {
            case byte[] bytes -> addBytes(field, bytes);
            case String text -> addBytes(field, text.getBytes(StandardCharsets.UTF_8));
            case Boolean flag -> addNumber(field, flag ? 1 : 0);
            case EnumValueDescriptor constant -> addNumber(field, constant.getNumber());
            case Long number -> addNumber(field, number);
            case Integer number ->
                addNumber(
                        field,
                        field.getType() == FieldDescriptor.Type.UINT32 ? Integer.toUnsignedLong(number) : number);
            default -> throw new IllegalStateException("cannot encode " + field.getFullName());
        }
    }

    private void addBytes(FieldDescriptor field, byte[] bytes) throws IOException {
        if (bytes.length > 0 || keepsDefault(field)) {
            CodedOutputStream out = output(field);
            out.writeByteArray(field.getNumber(), bytes);
            out.flush();
        }
    }

    private void addNumber(FieldDescriptor field, long number) throws IOException {
        if (number != 0 || keepsDefault(field)) {
            CodedOutputStream out = output(field);
            if (field.isPacked()) {
                out.writeInt64NoTag(number);
            } else {
                out.writeInt64(field.getNumber(), number);
            }
            out.flush();
        }
    }

    private static boolean keepsDefault(FieldDescriptor field) {
        return field.isRepeated() || field.hasPresence();
    }

    /** Returns a stream that appends to a field. It has the smallest buffer, so that large values bypass it. */
    private CodedOutputStream output(FieldDescriptor field) {
        return CodedOutputStream.newInstance(fields.computeIfAbsent(field, absent -> new ByteArrayOutputStream()), 0);
    }

    byte[] toByteArray() throws IOException {
        int size = 0;
        for (Map.Entry<FieldDescriptor, ByteArrayOutputStream> field : fields.entrySet()) {
            int length = field.getValue().size();
            size += length;
            if (field.getKey().isPacked()) {
                size += CodedOutputStream.computeUInt32Size(field.getKey().getNumber(), length);
            }
        }
        byte[] message = new byte[size];
        CodedOutputStream out = CodedOutputStream.newInstance(message);
        for (Map.Entry<FieldDescriptor, ByteArrayOutputStream> field : fields.entrySet()) {
            byte[] encoded = field.getValue().toByteArray();
            if (field.getKey().isPacked()) {
                out.writeByteArray(field.getKey().getNumber(), encoded);
            } else {
                out.writeRawBytes(encoded);
            }
        }
        return message;
    }
}
