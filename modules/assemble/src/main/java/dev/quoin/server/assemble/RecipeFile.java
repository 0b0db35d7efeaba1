package dev.quoin.server.assemble;

import dev.quoin.server.assemble.Recipe.Place;
import dev.quoin.server.config.YamlFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Reads a recipe. Every error names its line. */
final class RecipeFile {
    private static final List<String> KEYS =
            List.of("parts", "plugins", "repositories", "defaults", "aot-cache", "uncompressed");
    private static final String NAME = "\\w[\\w.+-]*";

    private final Path file;
    private final YamlFile yaml;

    private RecipeFile(Path file) {
        this.file = file;
        this.yaml = new YamlFile("recipe", file);
    }

    static Recipe read(Path file) {
        return new RecipeFile(file).recipe();
    }

    private Recipe recipe() {
        Node root = yaml.root();
        Map<String, Node> keys = section(root, KEYS);
        List<Recipe.PartName> parts = new ArrayList<>();
        for (Node item : items(keys.get("parts"))) {
            for (String name : text(item).strip().split("\\s*,\\s*")) {
                parts.add(new Recipe.PartName(place(item), name));
            }
        }
        Map<String, String> repositories = new LinkedHashMap<>();
        for (NodeTuple entry : entries(keys.get("repositories"))) {
            repositories.put(name(entry.getKeyNode()), url(entry.getValueNode()));
        }
        return new Recipe(
                place(keys.getOrDefault("parts", root)),
                parts,
                items(keys.get("plugins")).stream().map(this::plugin).toList(),
                repositories,
                entries(keys.get("defaults")).stream().map(this::setting).toList(),
                isOn(keys.get("aot-cache")),
                isOn(keys.get("uncompressed")));
    }

    private Recipe.Plugin plugin(Node item) {
        Map<String, Node> keys =
                item instanceof MappingNode ? section(item, List.of("path", "maven", "name")) : Map.of();
        Node source = keys.getOrDefault("path", keys.get("maven"));
        if (source == null || keys.containsKey("path") && keys.containsKey("maven")) {
            throw place(item)
                    .error("a plugin needs either \"path: JAR_OR_DIRECTORY\" or \"maven: GROUP:ARTIFACT:VERSION\"");
        }
        Recipe.Plugin plugin = keys.containsKey("maven")
                ? coordinates(source)
                : Recipe.Plugin.at(place(source), file.resolveSibling(text(source)));
        Node renamed = keys.get("name");
        if (renamed == null) {
            return plugin;
        }
        String name = name(renamed);
        String suffix = plugin.name().endsWith(".jar") && !name.endsWith(".jar") ? ".jar" : "";
        return new Recipe.Plugin(plugin.place(), plugin.maven(), plugin.source(), name + suffix);
    }

    private Recipe.Plugin coordinates(Node node) {
        String text = text(node).strip();
        if (!text.matches(NAME + "(:" + NAME + "){2,4}") || text.matches("(?i).*:(LATEST|RELEASE)")) {
            throw place(node).error("expected GROUP:ARTIFACT:VERSION with a fixed version, not \"" + text + "\"");
        }
        return new Recipe.Plugin(place(node), true, text, text.split(":")[1]);
    }

    private Recipe.Setting setting(NodeTuple entry) {
        return new Recipe.Setting(
                place(entry.getKeyNode()),
                text(entry.getKeyNode()),
                items(entry.getValueNode()).stream().map(this::text).toList());
    }

    private String url(Node node) {
        String url = text(node).strip();
        if (!url.matches("https?://[^/@\\s]+(/[^?\\s]*)?|file:/.*")) {
            throw place(node)
                    .error(
                            "expected an https, http or file URL without credentials, which belong in Maven's settings.xml");
        }
        return url;
    }

    private String name(Node node) {
        String name = text(node);
        if (!name.matches(NAME)) {
            throw place(node).error("\"" + name + "\" is not a valid name: use letters, digits and -");
        }
        return name;
    }

    private boolean isOn(@Nullable Node node) {
        return node != null
                && switch (text(node).toLowerCase(Locale.ROOT)) {
                    case "true", "yes", "on" -> true;
                    case "false", "no", "off" -> false;
                    default -> throw place(node).error("expected true or false, not \"" + text(node) + "\"");
                };
    }

    private Map<String, Node> section(@Nullable Node node, List<String> known) {
        Map<String, Node> section = new HashMap<>();
        for (NodeTuple entry : entries(node)) {
            String key = text(entry.getKeyNode());
            if (!known.contains(key)) {
                throw place(entry.getKeyNode())
                        .error("unknown key \"" + key + "\": expected " + String.join(", ", known));
            }
            section.put(key, entry.getValueNode());
        }
        return section;
    }

    private List<NodeTuple> entries(@Nullable Node node) {
        // The conversion also rejects duplicate keys.
        if (node == null || yaml.value(node) == null) {
            return List.of();
        }
        if (node instanceof MappingNode mapping) {
            return mapping.getValue();
        }
        throw place(node).error("expected lines of the form \"key: value\"");
    }

    /** Returns a list's items. A single value counts as a list of one. */
    private List<Node> items(@Nullable Node node) {
        if (node == null || yaml.value(node) == null) {
            return List.of();
        }
        return node instanceof SequenceNode sequence ? sequence.getValue() : List.of(node);
    }

    private String text(Node node) {
        if (yaml.value(node) instanceof String text
                && !text.isBlank()
                && text.lines().count() == 1) {
            return text.lines().findFirst().orElseThrow();
        }
        throw place(node).error("expected one value on one line");
    }

    private Place place(@Nullable Node node) {
        int line = node == null ? 0 : node.getStartMark().map(Mark::getLine).orElse(0);
        return new Place(file + ":" + (line + 1) + ": ");
    }
}
