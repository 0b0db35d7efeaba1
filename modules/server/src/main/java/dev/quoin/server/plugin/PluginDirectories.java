package dev.quoin.server.plugin;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.server.config.NodeKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The plugin directories: the distribution's own, and an optional external one for read-only distributions. */
public record PluginDirectories(List<Path> directories) {
    /**
     * The system property that names the external plugin directory. The launcher sets it, because the plugins must be
     * known before the configuration can be read.
     */
    private static final String OTHER = "quoin.plugin-dir";

    static PluginDirectories none() {
        return new PluginDirectories(List.of());
    }

    /**
     * Returns the plugin directories of a distribution.
     *
     * @param own the distribution's directory, which need not exist
     * @throws ConfigException if the external directory does not exist
     */
    static PluginDirectories of(Path own) {
        String other = System.getProperty(OTHER, "");
        if (other.isEmpty()) {
            return new PluginDirectories(List.of(own));
        }
        Path dir = Path.of(other).toAbsolutePath().normalize();
        if (!Files.isDirectory(dir)) {
            throw new ConfigException("there is no plugin directory " + dir + ": create it or omit --plugin-dir");
        }
        return new PluginDirectories(List.of(own, dir));
    }

    /**
     * Rejects a {@code --plugin-dir} setting that the launcher did not see. The plugins in such a directory have not
     * been loaded.
     *
     * @throws ConfigException if the launcher did not see the setting; the message names the directory
     */
    public static void requireSeen(ConfigValues node) {
        String given = node.optionalText(NodeKeys.PLUGIN_DIR).orElse("");
        if (node.isGiven(NodeKeys.PLUGIN_DIR) && !given.equals(System.getProperty(OTHER, ""))) {
            throw new ConfigException("--plugin-dir is " + given
                    + ", but its plugins were not loaded: pass it to bin/quoin as a flag, as QUOIN_PLUGIN_DIR, or in a"
                    + " line \"plugin-dir: FOLDER\" of the configuration file");
        }
    }

    /** Removes {@code --plugin-dir}, which the launcher has already handled, from the arguments. */
    public static List<String> withoutFlag(List<String> arguments) {
        List<String> rest = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (argument.matches("--?" + NodeKeys.PLUGIN_DIR)) {
                i++;
            } else if (!argument.matches("--?" + NodeKeys.PLUGIN_DIR + "=.*")) {
                rest.add(argument);
            }
        }
        return rest;
    }

    /** Returns true if the jar is in one of the directories. */
    boolean hold(Path jar) {
        return directories.stream().anyMatch(jar::startsWith);
    }

    /** Returns the jars and jar directories, skipping hidden files. */
    List<Path> plugins() {
        List<Path> plugins = new ArrayList<>();
        for (Path dir : directories) {
            if (Files.isDirectory(dir)) {
                plugins.addAll(in(dir));
            }
        }
        return plugins;
    }

    private static List<Path> in(Path dir) {
        try (Stream<Path> files = Files.list(dir)) {
            return files.filter(file -> !file.getFileName().toString().startsWith("."))
                    .filter(file -> Files.isDirectory(file) || file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new ConfigException("cannot read the plugin directory " + dir + ": " + e);
        }
    }
}
