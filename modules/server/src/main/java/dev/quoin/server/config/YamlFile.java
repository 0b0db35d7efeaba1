package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Reads a YAML file and keeps all scalars as the strings that were written. A normal YAML parser would convert
 * {@code 1.10} or {@code 12e4} to a number and lose the spelling. Here, the type of a value is determined later by its
 * configuration key.
 */
public final class YamlFile {
    private final Path file;
    private final String kind;

    /** True if the last of two equal keys wins, merge keys apply, and only the first document is read. */
    private final boolean likeEtcd;

    /** Prepares to read a file. Errors begin with its kind, such as "configuration file". */
    public YamlFile(String kind, Path file) {
        this(kind, file, false);
    }

    private YamlFile(String kind, Path file, boolean likeEtcd) {
        this.likeEtcd = likeEtcd;
        this.kind = kind;
        this.file = file;
    }

    /** Returns the content of a configuration file. */
    static @Nullable Object read(Path file) {
        return new YamlFile("configuration file", file, true).content();
    }

    /** Returns the content as maps, lists and strings. Empty values are null. */
    public @Nullable Object content() {
        Node root = root();
        return root == null ? null : value(root);
    }

    /** Returns the syntax tree, which has line numbers, or null if the file is empty. */
    public @Nullable Node root() {
        String text = TextFile.read(file);
        try {
            LoadSettings settings =
                    LoadSettings.builder().setLabel(file.toString()).build();
            ParserImpl parser = new ParserImpl(settings, new StreamReader(settings, text));
            Composer documents = new Composer(settings, parser);
            if (likeEtcd) {
                return documents.hasNext() ? documents.next() : null;
            }
            return documents.getSingleNode().orElse(null);
        } catch (MarkedYamlEngineException e) {
            throw wrong(e.getProblemMark().orElse(null), e.getProblem());
        } catch (YamlEngineException e) {
            throw wrong(null, e.getMessage());
        }
    }

    /** Converts a node as {@link #content} does. */
    public @Nullable Object value(Node node) {
        if (node.isRecursive()) {
            throw wrong(node.getStartMark().orElse(null), "this value refers to itself");
        }
        if (node instanceof ScalarNode scalar) {
            return isNull(scalar) ? null : scalar.getValue();
        }
        if (node instanceof SequenceNode sequence) {
            List<@Nullable Object> list = new ArrayList<>();
            for (Node element : sequence.getValue()) {
                list.add(value(element));
            }
            return list;
        }
        return section((MappingNode) node);
    }

    private Map<String, @Nullable Object> section(MappingNode node) {
        Map<String, @Nullable Object> section = new LinkedHashMap<>();
        for (NodeTuple entry : node.getValue()) {
            String key = String.valueOf(value(entry.getKeyNode()));
            if (likeEtcd && key.equals("<<") && value(entry.getValueNode()) instanceof Map<?, ?> merged) {
                merged.forEach((name, inner) -> section.put(String.valueOf(name), inner));
                continue;
            }
            if (!likeEtcd && section.containsKey(key)) {
                throw wrong(entry.getKeyNode().getStartMark().orElse(null), "found duplicate key " + key);
            }
            section.put(key, value(entry.getValueNode()));
        }
        return section;
    }

    private static boolean isNull(ScalarNode scalar) {
        return scalar.getScalarStyle() == ScalarStyle.PLAIN
                && switch (scalar.getValue()) {
                    case "", "~", "null", "Null", "NULL" -> true;
                    default -> false;
                };
    }

    private ConfigException wrong(@Nullable Mark mark, @Nullable String why) {
        String line = mark == null ? "" : " in line " + (mark.getLine() + 1);
        return new ConfigException(kind + " " + file + " cannot be parsed" + line + ": "
                + String.valueOf(why).strip().replaceAll("\\s*\\R\\s*", "; "));
    }
}
