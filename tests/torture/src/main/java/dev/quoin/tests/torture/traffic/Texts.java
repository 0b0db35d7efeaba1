package dev.quoin.tests.torture.traffic;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.List;

/** Formats messages for the history, on one line. Long values and lists are shortened. */
final class Texts {
    private static final int MAX_BYTES = 40;
    private static final int MAX_ELEMENTS = 4;

    private Texts() {}

    static String of(Message message) {
        StringBuilder text = new StringBuilder();
        append(text, message);
        return text.toString();
    }

    private static void append(StringBuilder text, Object value) {
        switch (value) {
            case Message message -> {
                text.append('{');
                message.getAllFields().forEach((field, content) -> {
                    if (!field.getName().endsWith("er_id")) { // cluster_id and member_id are in every header
                        append(text.append(' ').append(field.getName()).append('='), content);
                    }
                });
                text.append(" }");
            }
            case List<?> list -> {
                list.stream().limit(MAX_ELEMENTS).forEach(element -> append(text, element));
                text.append(list.size() > MAX_ELEMENTS ? "...(" + list.size() + " elements)" : "");
            }
            case ByteString bytes -> {
                String start =
                        bytes.substring(0, Math.min(bytes.size(), MAX_BYTES)).toStringUtf8();
                text.append(start.replace("\0", "\\0"));
                text.append(bytes.size() > MAX_BYTES ? "...(" + bytes.size() + " bytes)" : "");
            }
            default -> text.append(value);
        }
    }
}
