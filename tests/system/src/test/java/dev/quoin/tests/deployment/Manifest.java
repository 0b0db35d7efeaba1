package dev.quoin.tests.deployment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** A parsed Kubernetes manifest, with the parts needed to run it without Kubernetes. */
record Manifest(Map<String, Object> document) {
    /** Reads the first document of a kind. */
    static Manifest of(Path file, String kind) throws IOException {
        return documents(Files.readString(file)).stream()
                .filter(document -> kind.equals(document.get("kind")))
                .findFirst()
                .map(Manifest::new)
                .orElseThrow(() -> new AssertionError("no " + kind + " in " + file));
    }

    /** Parses all YAML documents in the text. */
    static List<Map<String, Object>> documents(String text) {
        Load load = new Load(LoadSettings.builder().build());
        return StreamSupport.stream(load.loadAllFromString(text).spliterator(), false)
                .map(Manifest::map)
                .toList();
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Object value) {
        return (Map<String, Object>) value;
    }

    /** Returns a top-level section. */
    Map<String, Object> section(String name) {
        return map(document.get(name));
    }

    /** Returns the member's container. */
    Map<String, Object> container() {
        return container("containers");
    }

    private Map<String, Object> container(String list) {
        return map(containers(list).getFirst());
    }

    private List<?> containers(String list) {
        Map<String, Object> spec = section("spec");
        Map<String, Object> pod =
                spec.containsKey("template") ? map(map(spec.get("template")).get("spec")) : spec;
        return (List<?>) pod.get(list);
    }

    /** Returns the container's command line. */
    @SuppressWarnings("unchecked")
    List<String> command() {
        return (List<String>) container().get("command");
    }

    /** Returns the script that the init container passes to the shell. */
    String initScript() {
        return String.valueOf(((List<?>) container("initContainers").get("command")).getLast());
    }

    /** Returns the command line of the last init container. */
    List<String> lastInitCommand() {
        List<?> command = (List<?>) map(containers("initContainers").getLast()).get("command");
        return command.stream().map(String::valueOf).toList();
    }

    /** Returns the container's environment variables that have a literal value. */
    Map<String, String> variables() {
        Map<String, String> variables = new LinkedHashMap<>();
        for (Object entry : (List<?>) container().get("env")) {
            if (map(entry).get("value") instanceof String value) {
                variables.put(String.valueOf(map(entry).get("name")), value);
            }
        }
        return variables;
    }

    /** Returns the HTTP path of a probe. */
    String probe(String name) {
        return String.valueOf(map(map(container().get(name)).get("httpGet")).get("path"));
    }
}
