package dev.quoin.tests.released;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the released RPCs, messages and errors. */
class ReleasedProtocolTest {
    /** Clients recognise an error by its code and its text. */
    @Test
    void errorsKeepCodeAndText() throws IOException {
        ReleasedList.named("errors")
                .requireIn(Arrays.stream(EtcdError.values())
                        .map(error -> error.code() + " " + error.text())
                        .collect(Collectors.toSet()));
    }

    @Test
    void methodsKeepKindAndMessages() throws IOException {
        ReleasedList.named("rpcs")
                .requireIn(Arrays.stream(EtcdMethods.values())
                        .map(method -> String.join(
                                " ",
                                method.path(),
                                method.kind().name().toLowerCase(Locale.ROOT),
                                method.request().getDescriptorForType().getFullName(),
                                method.response().getDescriptorForType().getFullName()))
                        .collect(Collectors.toSet()));
    }

    /**
     * Both the number and the name of a field must stay the same, because the protobuf encoding uses the number and
     * JSON uses the name. The check also covers the messages that a member stores in its log.
     */
    @Test
    void fieldsKeepNumberNameAndType() throws IOException {
        Set<String> fields = new HashSet<>();
        Set<Descriptor> seen = new HashSet<>();
        for (EtcdMethods method : EtcdMethods.values()) {
            collect(method.request().getDescriptorForType(), fields, seen);
            collect(method.response().getDescriptorForType(), fields, seen);
        }
        collect(InternalRaftRequest.getDescriptor(), fields, seen);
        ReleasedList.named("messages").requireIn(fields);
    }

    private static void collect(Descriptor message, Set<String> fields, Set<Descriptor> seen) {
        if (!seen.add(message)) {
            return;
        }
        for (FieldDescriptor field : message.getFields()) {
            fields.add(message.getFullName() + "." + field.getName() + " = " + field.getNumber() + " "
                    + (field.isRepeated() ? "repeated " : "") + type(field));
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                collect(field.getMessageType(), fields, seen);
            } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                EnumDescriptor words = field.getEnumType();
                words.getValues()
                        .forEach(word ->
                                fields.add(words.getFullName() + "." + word.getName() + " = " + word.getNumber()));
            }
        }
    }

    private static String type(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }
}
