package dev.quoin.server.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.config.ConfigException;
import dev.quoin.core.audit.MethodNames;
import dev.quoin.server.config.TextFile;
import dev.quoin.server.config.YamlScalars;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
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
 * Parses an audit policy. The parser is strict, because ignoring an invalid part of the policy could leave calls
 * unrecorded. Errors name the file and line.
 */
final class PolicyFile {
    private static final String FLAG = "--audit-policy: ";

    private final Path path;

    private PolicyFile(Path path) {
        this.path = path;
    }

    /**
     * Reads a policy file.
     *
     * @throws ConfigException with the location and cause, if the file is invalid
     */
    static Policy read(Path path) {
        return new PolicyFile(path).policy();
    }

    private Policy policy() {
        Node root = root();
        List<Rule> rules = new ArrayList<>();
        for (NodeTuple entry : mapping(root, "the file")) {
            if (!text(entry.getKeyNode()).equals("rules")) {
                throw wrong(
                        entry.getKeyNode(),
                        "unknown key " + text(entry.getKeyNode()) + "; the only top-level key is rules");
            }
            for (Node rule : list(entry.getValueNode(), "rules")) {
                rules.add(rule(rule));
            }
        }
        if (rules.isEmpty()) {
            throw wrong(root, "no rules");
        }
        return new Policy(rules);
    }

    private Node root() {
        try {
            LoadSettings settings = LoadSettings.builder().build();
            ParserImpl parser = new ParserImpl(settings, new StreamReader(settings, text()));
            return new Composer(settings, parser)
                    .getSingleNode()
                    .orElseThrow(() -> new ConfigException(FLAG + path + " is empty"));
        } catch (MarkedYamlEngineException e) {
            throw wrong(e.getProblemMark().map(Mark::getLine).orElse(0), String.valueOf(e.getProblem()));
        } catch (YamlEngineException e) {
            throw new ConfigException(FLAG + path + " cannot be parsed: " + e.getMessage());
        }
    }

    private String text() {
        try {
            return TextFile.read(path);
        } catch (ConfigException e) {
            throw new ConfigException(FLAG + e.getMessage());
        }
    }

    private Rule rule(Node node) {
        boolean records = true;
        Set<String> methods = new HashSet<>();
        List<byte[]> prefixes = new ArrayList<>();
        Set<String> users = new HashSet<>();
        for (NodeTuple entry : mapping(node, "a rule")) {
            String key = text(entry.getKeyNode());
            Node value = entry.getValueNode();
            switch (key) {
                case "record" -> records = bool(value);
                case "methods" -> list(value, key).forEach(method -> methods.addAll(methods(method)));
                case "prefixes" ->
                    list(value, key).forEach(prefix -> prefixes.add(text(prefix).getBytes(UTF_8)));
                case "users" -> list(value, key).forEach(user -> users.add(text(user)));
                default ->
                    throw wrong(
                            entry.getKeyNode(),
                            "unknown key " + key + "; valid keys are record, methods, prefixes and users");
            }
        }
        return new Rule(records, Set.copyOf(methods), List.copyOf(prefixes), Set.copyOf(users));
    }

    /** Resolves a method name, with or without its service, or a wildcard for a whole service. */
    private List<String> methods(Node node) {
        String wanted = text(node);
        List<String> found = MethodNames.all().stream()
                .filter(name -> name.equals(wanted)
                        || name.endsWith("/" + wanted)
                        || wanted.endsWith("/*") && name.startsWith(wanted.substring(0, wanted.length() - 1)))
                .toList();
        if (found.isEmpty()) {
            throw wrong(node, "no such method: " + wanted + "; use the form KV/Put, Put or KV/*");
        }
        return found;
    }

    private boolean bool(Node node) {
        String text = YamlScalars.normalizeBoolean(text(node));
        if (!text.equals("true") && !text.equals("false")) {
            throw wrong(node, "record is " + text + ", and must be true or false");
        }
        return text.equals("true");
    }

    private List<NodeTuple> mapping(Node node, String what) {
        if (node instanceof MappingNode mapping) {
            return mapping.getValue();
        }
        throw wrong(node, what + " must consist of key: value lines");
    }

    private List<Node> list(Node node, String what) {
        if (node instanceof SequenceNode sequence && !sequence.getValue().isEmpty()) {
            return sequence.getValue();
        }
        throw wrong(node, what + " must be a non-empty list");
    }

    private String text(Node node) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw wrong(node, "expected a string");
    }

    private ConfigException wrong(Node node, String why) {
        return wrong(node.getStartMark().map(Mark::getLine).orElse(0), why);
    }

    private ConfigException wrong(int line, String why) {
        return new ConfigException(FLAG + path + " line " + (line + 1) + ": " + why);
    }
}
