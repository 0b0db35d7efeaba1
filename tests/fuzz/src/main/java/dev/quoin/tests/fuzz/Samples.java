package dev.quoin.tests.fuzz;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quoin.protocol.method.EtcdMethods;

/** Builds protobuf messages for seeds. */
public final class Samples {
    private static final int DEPTH = 3;

    private Samples() {}

    /** Returns a message in which every field is set, so that the fuzzer need not guess field numbers or names. */
    public static Message filled(Message prototype) {
        return filled(prototype.newBuilderForType(), DEPTH);
    }

    private static Message filled(Message.Builder message, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean taken = field.getContainingOneof() != null && message.hasOneof(field.getContainingOneof());
            if (taken || depth == 0 && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                continue;
            }
            Object value = switch (field.getJavaType()) {
                case INT -> 2;
                case LONG -> 2L;
                case FLOAT -> 2f;
                case DOUBLE -> 2d;
                case BOOLEAN -> true;
                case STRING -> "a";
                case BYTE_STRING -> ByteString.copyFromUtf8(field.getName().equals("range_end") ? "z" : "a");
                case ENUM -> field.getEnumType().getValues().getLast();
                case MESSAGE -> filled(message.newBuilderForField(field), depth - 1);
            };
            if (field.isRepeated()) {
                message.addRepeatedField(field, value);
            } else {
                message.setField(field, value);
            }
        }
        return message.build();
    }

    /** Parses a method's request from protobuf's text format. */
    public static Message request(EtcdMethods method, String text) {
        Message.Builder request = method.request().newBuilderForType();
        try {
            TextFormat.merge(text, request);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(text, e);
        }
        return request.build();
    }

    /** Returns the method that a byte selects. */
    public static EtcdMethods method(int selector) {
        EtcdMethods[] methods = EtcdMethods.values();
        return methods[selector % methods.length];
    }
}
