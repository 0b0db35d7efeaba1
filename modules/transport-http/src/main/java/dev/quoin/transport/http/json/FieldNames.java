package dev.quoin.transport.http.json;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Looks up message fields by either of their JSON names: the name in the proto file, or its camel-case form. */
final class FieldNames {
    private static final Map<Descriptor, Map<String, FieldDescriptor>> FIELDS = new ConcurrentHashMap<>();

    private FieldNames() {}

    /** Returns the field with this name, or null. */
    static @Nullable FieldDescriptor find(Descriptor message, String name) {
        return FIELDS.computeIfAbsent(message, FieldNames::read).get(name);
    }

    private static Map<String, FieldDescriptor> read(Descriptor message) {
        Map<String, FieldDescriptor> fields = new HashMap<>();
        for (FieldDescriptor field : message.getFields()) {
            fields.put(field.getName(), field);
            fields.put(field.getJsonName(), field);
        }
        return fields;
    }
}
