package dev.quoin.server.assemble;

import dev.quoin.server.config.YamlFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The CycloneDX document of a source distribution or a plugin directory. It is empty if the directory has none. */
final class SourceBom {
    private static final List<String> KEPT =
            List.of("publisher", "group", "name", "version", "description", "purl", "licenses", "externalReferences");

    private final List<Map<?, ?>> components = new ArrayList<>();
    private final List<Map<?, ?>> dependencies = new ArrayList<>();

    static SourceBom in(Path directory) {
        return new SourceBom(directory.resolve(Inventory.BOM), directory.resolve("bom.json"));
    }

    SourceBom(Path... files) {
        for (Path file : files) {
            if (Files.isRegularFile(file) && new YamlFile("SBOM", file).content() instanceof Map<?, ?> bom) {
                components.addAll(objects(bom.get("components")));
                dependencies.addAll(objects(bom.get("dependencies")));
                if (bom.get("metadata") instanceof Map<?, ?> metadata
                        && metadata.get("component") instanceof Map<?, ?> main) {
                    components.add(main);
                }
            }
        }
    }

    /** Returns the objects in a JSON array. */
    static List<Map<?, ?>> objects(@Nullable Object array) {
        return array instanceof List<?> list
                ? list.stream()
                        .filter(Map.class::isInstance)
                        .<Map<?, ?>>map(each -> (Map<?, ?>) each)
                        .toList()
                : List.of();
    }

    /** Returns the known fields of a jar. A jar that was repacked has another hash, and is found by its name. */
    Map<String, Object> describe(String fileName, String sha256) {
        Map<?, ?> found = components.stream()
                .filter(each -> String.valueOf(each.get("hashes")).contains(sha256))
                .findFirst()
                .or(() -> components.stream()
                        .filter(each -> fileName(each).equals(fileName))
                        .findFirst())
                .orElse(Map.of());
        Map<String, Object> fields = new TreeMap<>();
        for (String key : KEPT) {
            Object value = found.get(key);
            if (value != null) {
                fields.put(key, value);
            }
        }
        return fields;
    }

    private static String fileName(Map<?, ?> component) {
        String[] purl = String.valueOf(component.get("purl")).split("classifier=", 2);
        return component.get("name") + "-" + component.get("version")
                + (purl.length > 1 ? "-" + purl[1].split("&")[0] : "") + ".jar";
    }

    /** Returns the references of a component's direct dependencies. */
    List<String> dependenciesOf(String reference) {
        for (Map<?, ?> entry : dependencies) {
            if (reference.equals(entry.get("ref")) && entry.get("dependsOn") instanceof List<?> others) {
                return others.stream().map(String::valueOf).toList();
            }
        }
        return List.of();
    }
}
