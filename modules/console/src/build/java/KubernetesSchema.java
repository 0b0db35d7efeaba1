import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Extracts the field names and types of Kubernetes objects from the protobuf descriptors of the Kubernetes Java client.
 * The build runs this program, and the console's {@code data/kubernetes.js} reads the program's output.
 *
 * <p>The output is a JSON object whose keys are message names, such as {@code core.v1.Pod}. Each value maps field
 * numbers to fields. A field is {@code [name, type]}. A repeated field has a third element, {@code "list"} or
 * {@code "map"}.
 */
final class KubernetesSchema {
    private final Map<String, String> messages = new TreeMap<>();

    /**
     * Takes two arguments: the jar of the Kubernetes client, and the output file. The jar must also be on the class
     * path.
     */
    void main(String[] arguments) throws IOException, ReflectiveOperationException {
        for (String className : descriptorClasses(arguments[0])) {
            FileDescriptor file = (FileDescriptor)
                    Class.forName(className).getMethod("getDescriptor").invoke(null);
            file.getMessageTypes().stream().filter(KubernetesSchema::isObject).forEach(this::add);
        }
        if (!messages.containsKey("core.v1.Pod")) {
            throw new IllegalStateException(arguments[0] + " has no descriptor of a Pod");
        }
        StringJoiner json = new StringJoiner(",\n", "{\n", "\n}\n");
        messages.forEach((name, fields) -> json.add("\"" + name + "\":" + fields));
        Path output = Path.of(arguments[1]);
        Files.createDirectories(output.getParent());
        Files.writeString(output, json.toString());
    }

    /** Returns the generated class of each API group version. */
    private static List<String> descriptorClasses(String jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar)) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.matches("io/kubernetes/client/proto/V\\d\\w*\\.class"))
                    .map(name -> name.replace(".class", "").replace('/', '.'))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Returns true if the message is a built-in Kubernetes kind. Kinds outside {@code k8s.io.api} are excluded, because
     * the API server stores them as JSON.
     */
    private static boolean isObject(Descriptor message) {
        FieldDescriptor metadata = message.findFieldByName("metadata");
        return message.getFullName().startsWith("k8s.io.api.")
                && metadata != null
                && type(metadata).equals("meta.v1.ObjectMeta");
    }

    private void add(Descriptor message) {
        if (messages.putIfAbsent(name(message), "") != null) {
            return;
        }
        StringJoiner fields = new StringJoiner(",", "{", "}");
        for (FieldDescriptor field : message.getFields()) {
            FieldDescriptor value = field.isMapField() ? field.getMessageType().findFieldByName("value") : field;
            String shape = field.isMapField() ? ",\"map\"" : field.isRepeated() ? ",\"list\"" : "";
            fields.add(
                    "\"" + field.getNumber() + "\":[\"" + field.getName() + "\",\"" + type(value) + "\"" + shape + "]");
            if (value.getType() == FieldDescriptor.Type.MESSAGE) {
                add(value.getMessageType());
            }
        }
        messages.put(name(message), fields.toString());
    }

    private static String type(FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE -> name(field.getMessageType());
            case STRING -> "string";
            case BYTES -> "bytes";
            case BOOL -> "bool";
            case INT32, INT64, UINT32 -> "int";
            default -> throw new IllegalStateException("the console cannot decode the type of " + field.getFullName());
        };
    }

    /** Shortens {@code k8s.io.api.core.v1.Pod} to {@code core.v1.Pod}. */
    private static String name(Descriptor message) {
        List<String> parts = List.of(message.getFullName().split("\\."));
        return String.join(".", parts.subList(parts.size() - 3, parts.size()));
    }
}
