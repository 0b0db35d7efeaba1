package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads the {@code QUOIN_} and {@code ETCD_} variables by etcd's rules: an empty variable counts as unset, a conflict
 * with a flag fails startup, and an unknown variable causes a warning. {@code QUOIN_} takes precedence over
 * {@code ETCD_}.
 */
public final class Environment {
    private static final List<String> PREFIXES = List.of("QUOIN_", "ETCD_");

    /** Variables that the launcher or etcd reads for purposes other than configuration. */
    private static final Set<String> OTHERS = Set.of("QUOIN_JAVA_OPTS", "QUOIN_MAKE_CACHE", "ETCD_UNSUPPORTED_ARCH");

    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Map<String, String> origins = new LinkedHashMap<>();
    private final Set<String> known = new HashSet<>();
    private final Map<String, String> removedFlags = new LinkedHashMap<>();
    private final List<String> unknown = new ArrayList<>();
    private final LegacyFlags.Variables variables;

    private Environment(LegacyFlags.Variables variables) {
        this.variables = variables;
    }

    /**
     * Reads the settings from environment variables.
     *
     * @param given the flags that are set on the command line; a variable must not set any of them too
     */
    public static Environment read(Map<String, String> variables, FlagTable table, Set<String> given) {
        Environment environment = new Environment(LegacyFlags.variables(variables));
        for (Flag flag : table.all()) {
            environment.readFlag(flag, given.contains(flag.name()));
        }
        new TreeMap<>(environment.variables.values()).forEach(environment::checkUnmatched);
        return environment;
    }

    /** Returns the value of {@code config-file}, which is needed before all other settings. */
    static String configFile(Map<String, String> variables) {
        String own = variables.getOrDefault("QUOIN_CONFIG_FILE", "").strip();
        return own.isEmpty() ? variables.getOrDefault("ETCD_CONFIG_FILE", "").strip() : own;
    }

    private void readFlag(Flag flag, boolean given) {
        for (String prefix : PREFIXES) {
            String name = prefix + flag.variable();
            String text = variables.values().get(name);
            if (text == null) {
                continue;
            }
            String typed = variables.typed(name);
            if (isForeign(name, text)) {
                continue;
            }
            // etcd compares the names as they were typed. The flag takes precedence, and gates are merged.
            if (given && typed.equals(name)) {
                throw new ConfigException(
                        "conflicting environment variable \"" + typed
                                + "\" is shadowed by corresponding command-line flag (either unset environment variable or disable flag)");
            }
            known.add(name);
            if (!text.isBlank() && !texts.containsKey(flag.name())) {
                origins.put(flag.name(), typed);
                texts.put(flag.name(), read(flag, typed, text));
            }
        }
    }

    /** Returns true for a wrapper script's own variable whose name happens to match a flag that only Quoin has. */
    private static boolean isForeign(String name, String text) {
        return (name.equals("ETCD_LOG") || name.equals("ETCD_AUTH"))
                && text.strip().matches("(?i)true|false|yes|no|on|off|[01]|.*[/.].*");
    }

    private static String read(Flag flag, String variable, String text) {
        try {
            return flag.read(text);
        } catch (ConfigException e) {
            throw new ConfigException(variable + ": " + e.getMessage());
        }
    }

    private void checkUnmatched(String name, String text) {
        String prefix = PREFIXES.stream().filter(name::startsWith).findFirst().orElse(null);
        if (prefix == null || known.contains(name) || OTHERS.contains(name)) {
            return;
        }
        for (EtcdFlag flag : EtcdFlags.all()) {
            if (name.equals(prefix + Flag.variable(flag.name()))) {
                if (!text.isBlank()) {
                    flag.check(name, text);
                }
                return;
            }
        }
        // A variable for a removed flag never fails startup, whatever its value. etcd 3.7 also starts with such a
        // variable.
        RemovedFlag removed = RemovedFlags.ofVariable(name.substring(prefix.length()));
        if (removed != null) {
            if (!text.isBlank()) {
                removedFlags.put(name, removed.instead());
            }
        } else {
            unknown.add(name);
        }
    }

    /** The values that were given, by flag name. */
    public Map<String, String> texts() {
        return texts;
    }

    /** Returns the variable that supplied each value, by flag name. */
    Map<String, String> origins() {
        return origins;
    }

    /** Returns the variables for flags that etcd has removed, each with an explanation. */
    Map<String, String> removedFlags() {
        return removedFlags;
    }

    /** Returns the names of unknown variables with either prefix. Their values must not be printed. */
    public List<String> unknown() {
        return unknown;
    }
}
