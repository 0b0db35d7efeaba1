package dev.quoin.server.config;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigKey;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings from all sources, with etcd's precedence. If there is a configuration file, it is the only source.
 * Otherwise, settings come from flags and then from environment variables. Values remain strings until a provider's
 * spec parses them.
 */
public final class Settings {
    private final ConfigSpec node;
    private final FlagTable table;
    private final Map<String, String> texts;
    private final Map<String, String> variables;
    private final Map<String, String> gone;
    private final Map<String, String> ignoredEntries;
    private final List<String> unknownVariables;
    private final @Nullable Path file;
    private final HelpWanted help;

    private Settings(
            ConfigSpec node,
            FlagTable table,
            Map<String, String> texts,
            Map<String, String> variables,
            Map<String, String> gone,
            Map<String, String> ignoredEntries,
            List<String> unknownVariables,
            @Nullable Path file,
            HelpWanted help) {
        this.node = node;
        this.table = table;
        this.texts = texts;
        this.variables = variables;
        this.gone = gone;
        this.ignoredEntries = ignoredEntries;
        this.unknownVariables = unknownVariables;
        this.file = file;
        this.help = help;
    }

    /** Reads the settings from all sources. The known keys are those of the node and of the given providers. */
    public static Settings read(
            List<String> arguments,
            Map<String, String> variables,
            ConfigSpec node,
            List<? extends Provider> providers) {
        FlagTable table = new FlagTable(node, providers);
        CommandLine line = CommandLine.parse(arguments, table);
        String given = line.texts().getOrDefault("config-file", Environment.configFile(variables));
        if (line.help() != HelpWanted.NONE) {
            return new Settings(node, table, Map.of(), Map.of(), Map.of(), Map.of(), List.of(), null, line.help());
        }
        if (!given.isEmpty()) {
            Path path = Path.of(given);
            ConfigFile file = ConfigFile.read(path, table);
            return new Settings(
                    node,
                    table,
                    file.texts(),
                    Map.of(),
                    file.removedFlags(),
                    file.ignored(),
                    List.of(),
                    path,
                    HelpWanted.NONE);
        }
        Environment environment =
                Environment.read(variables, table, line.texts().keySet());
        Map<String, String> texts = new LinkedHashMap<>(environment.texts());
        line.texts()
                .forEach((name, text) -> texts.merge(
                        name, text, name.equals(LegacyFlags.GATES_FLAG) ? LegacyFlags::joinGates : (_, flag) -> flag));
        environment.origins().keySet().removeAll(line.texts().keySet());
        Map<String, String> gone = new LinkedHashMap<>(environment.removedFlags());
        gone.putAll(line.removedFlags());
        return new Settings(
                node, table, texts, environment.origins(), gone, Map.of(), environment.unknown(), null, line.help());
    }

    /**
     * Returns a copy in which the given values replace those of every other source.
     *
     * @throws ConfigException if a value is invalid, or a flag is unknown
     */
    public Settings with(Map<String, String> flags) {
        Map<String, String> all = new LinkedHashMap<>(texts);
        Map<String, String> origins = new LinkedHashMap<>(variables);
        flags.forEach((name, text) -> {
            Flag flag = table.find(name);
            if (flag == null) {
                throw new ConfigException("unknown flag --" + name);
            }
            all.put(name, flag.read(text));
            origins.remove(name);
        });
        return new Settings(node, table, all, origins, gone, ignoredEntries, unknownVariables, file, help);
    }

    /** Returns a copy in which the distribution's defaults apply to the flags that no source has set. */
    public Settings withDefaults(Map<String, String> defaults) {
        Map<String, String> unset = new LinkedHashMap<>(defaults);
        unset.keySet().removeAll(texts.keySet());
        if (EncryptionKeys.SOURCES.stream()
                .anyMatch(flag -> !texts.getOrDefault(flag, "").isEmpty())) {
            EncryptionKeys.SOURCES.forEach(unset::remove);
        }
        Settings copy = with(unset);
        for (String flag : unset.keySet()) {
            copy.variables.put(flag, DistributionDefaults.ORIGIN);
        }
        return copy;
    }

    private boolean isDistributionDefault(String flag) {
        return DistributionDefaults.ORIGIN.equals(variables.get(flag));
    }

    /** Returns the requested help. */
    public HelpWanted help() {
        return help;
    }

    /** The text that was given for a flag, or null. */
    public @Nullable String text(String flag) {
        return texts.get(flag);
    }

    /** Returns the origin of a flag's value: a file, a variable, a flag or the default. */
    public String origin(String flag) {
        if (!texts.containsKey(flag)) {
            return "default";
        }
        return variables.getOrDefault(flag, file != null ? "file " + file : "flag");
    }

    /**
     * Adds the origin of a setting to an error, so that the operator can find the setting. The error message may
     * mention a flag whose value came from an environment variable or the configuration file. In that case, the name of
     * the variable or file is prepended to the message. Errors about command-line arguments are returned unchanged.
     */
    public RuntimeException named(RuntimeException error) {
        String message = String.valueOf(error.getMessage());
        String origins = texts.keySet().stream()
                .filter(flag -> isNamed(flag, message))
                .map(flag -> variables.getOrDefault(flag, file != null ? file.toString() : ""))
                .filter(origin -> !origin.isEmpty() && !message.contains(origin))
                .distinct()
                .collect(Collectors.joining(", "));
        return origins.isEmpty() ? error : new ConfigException(origins + ": " + message);
    }

    private static boolean isNamed(String flag, String message) {
        int end = message.indexOf("--" + flag) + 2 + flag.length();
        return end > 1 + flag.length()
                && (end == message.length() || "-abcdefghijklmnopqrstuvwxyz".indexOf(message.charAt(end)) < 0);
    }

    /** Returns all known flags. */
    public FlagTable table() {
        return table;
    }

    /** Returns the configuration file, or null. */
    public @Nullable Path file() {
        return file;
    }

    /**
     * Returns the keys that the operator set but etcd no longer supports. Each is spelled as the operator wrote it, and
     * has an explanation.
     */
    public Map<String, String> gone() {
        return gone;
    }

    /** Returns the entries of the configuration file that are unknown or dropped, each with an explanation. */
    public Map<String, String> ignoredEntries() {
        return ignoredEntries;
    }

    /** Returns the given settings that have no effect, each with an explanation. */
    public Map<String, String> withoutEffect() {
        ConfigValues values = node();
        Map<String, String> all = new LinkedHashMap<>();
        for (String name : IgnoredFlags.names()) {
            if (values.isGiven(name)) {
                all.put(name, String.valueOf(IgnoredFlags.reason(name)));
            }
        }
        all.putAll(gone);
        all.putAll(ignoredEntries);
        all.putAll(FeatureGates.parse(values.text(LegacyFlags.GATES_FLAG)).ignored());
        if (CompactionKeys.hasDurationAsRevisions(values)) {
            all.put(
                    "auto-compaction-retention",
                    "as in etcd, the mode revision takes a duration's nanoseconds as revisions");
        }
        return all;
    }

    /** Returns the unknown variables that have Quoin's or etcd's prefix. */
    public List<String> unknownVariables() {
        return unknownVariables;
    }

    /** The node's own values. */
    public ConfigValues node() {
        Map<String, String> own = new LinkedHashMap<>();
        texts.forEach((name, text) -> {
            if (node.key(name).isPresent()) {
                own.put(name, text);
            }
        });
        return node.read(own);
    }

    /**
     * Returns a provider's values. If a provider's key is unset and the node has a key of the same name, such as
     * {@code heartbeat-interval}, the provider inherits the node's value.
     */
    public ConfigValues of(Provider provider) {
        Map<String, String> own = new LinkedHashMap<>();
        Map<String, String> flags = new LinkedHashMap<>();
        ConfigSpec spec = table.specOf(provider);
        for (ConfigKey key : spec.keys()) {
            String flag = key.flag(provider.name());
            boolean overridden =
                    isDistributionDefault(flag) && texts.containsKey(key.name()) && !isDistributionDefault(key.name());
            if ((overridden || !texts.containsKey(flag)) && node.key(key.name()).isPresent()) {
                flag = key.name();
            }
            String text = texts.get(flag);
            if (text != null) {
                own.put(key.name(), text);
            }
            flags.put(key.name(), flag);
        }
        return spec.read(own, flags::get);
    }

    /**
     * Returns the providers that are selected implicitly because one of their bare keys is set. A bare key is one whose
     * flag has no provider prefix.
     */
    public Set<String> chosenByFlag() {
        Set<String> owners = new TreeSet<>();
        for (String name : texts.keySet()) {
            Flag flag = table.find(name);
            if (flag != null && flag.key().bare()) {
                owners.add(flag.owner());
            }
        }
        return owners;
    }

    /**
     * Checks that a provider supports one of the node's keys. Some of the node's keys take effect only if the provider
     * implements them. The check fails if the key is set and the provider does not declare the key.
     *
     * @throws ConfigException naming the key and the provider
     */
    public void requireTaken(String key, Provider provider) {
        if (texts.containsKey(key)
                && !isDistributionDefault(key)
                && provider.configSpec().key(key).isEmpty()) {
            throw new ConfigException(
                    "--" + key + " has no effect with " + provider.name() + ", which does not support it");
        }
    }

    /**
     * Rejects flags of unselected providers, because they would have no effect.
     *
     * @throws ConfigException naming the first such flag
     */
    public void requireOwners(List<? extends Provider> chosen) {
        TreeSet<String> names = new TreeSet<>();
        chosen.forEach(provider -> names.add(provider.name()));
        for (String name : texts.keySet()) {
            Flag flag = table.find(name);
            if (flag != null
                    && !flag.owner().isEmpty()
                    && !names.contains(flag.owner())
                    && !isDistributionDefault(name)) {
                throw new ConfigException("--" + name + " is given, but its plugin " + flag.owner()
                        + " is not selected; selected plugins: " + String.join(", ", names));
            }
        }
    }
}
