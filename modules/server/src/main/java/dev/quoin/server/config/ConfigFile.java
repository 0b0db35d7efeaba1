package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the YAML file of {@code --config-file}, whose keys are the flag names. As in etcd, an integer duration is in
 * nanoseconds. A list may be a YAML list or a comma-separated string. An unknown key is ignored too, unless it may be a
 * misspelling of a setting that protects data or access.
 */
final class ConfigFile {
    /** The explanation for an ignored unknown key. */
    static final String UNKNOWN = "the configuration file has this unknown key";

    /** Words in the names of the settings that locate data, select a cluster, or restrict access. */
    private static final Pattern PROTECTIVE = Pattern.compile(
            "data|dir|wal|cluster|discovery|cert|key|ca.file|crl|tls|cipher|secur|auth|oidc|allow|whitelist|crypt|audit|backup");

    private static final String SOCKETS = "socket-options";

    private final Path file;
    private final FlagTable table;
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Map<String, String> removedFlags = new LinkedHashMap<>();
    /** Feature gates that were set through legacy flags. */
    private final List<String> gates = new ArrayList<>();

    private ConfigFile(Path file, FlagTable table) {
        this.file = file;
        this.table = table;
    }

    static ConfigFile read(Path path, FlagTable table) {
        ConfigFile file = new ConfigFile(path, table);
        Object root = YamlFile.read(path);
        if (root instanceof Map<?, ?> map) {
            map.forEach((key, value) -> file.parseEntry(String.valueOf(key).toLowerCase(Locale.ROOT), value));
        } else if (root != null) {
            throw file.invalid("is not a list of key: value lines");
        }
        if (!file.gates.isEmpty()) {
            file.texts.merge(LegacyFlags.GATES_FLAG, String.join(",", file.gates), LegacyFlags::joinGates);
        }
        // etcd requires advertised client URLs only with flags and variables.
        if (file.texts.containsKey("listen-client-urls")) {
            file.texts.putIfAbsent("advertise-client-urls", NodeKeys.DEFAULT_CLIENT_URL);
        }
        // In a file, etcd takes 0 for the default.
        file.texts.remove("self-signed-cert-validity", "0");
        return file;
    }

    /** The values that were given, by flag name. */
    Map<String, String> texts() {
        return texts;
    }

    /** Returns the keys in this file that etcd no longer supports, each with an explanation. */
    Map<String, String> removedFlags() {
        return removedFlags;
    }

    private void parseEntry(String name, @Nullable Object value) {
        SecuritySection security = SecuritySection.of(name);
        boolean isSection = security != null || name.equals(DiscoverySection.NAME) || name.equals(SOCKETS);
        if (!isSection) {
            // Skip this key. etcd ignores it in a file, and etcd's sample file sets it to a value that the flag would
            // reject.
            if (!name.equals(DiscoveryKeys.FALLBACK)) {
                set(name, name, value);
            }
        } else if (value instanceof Map<?, ?> section) {
            if (security != null) {
                section.forEach((key, inner) -> {
                    // Old templates set both keys, and the newer one has the effect that the older one asks for.
                    if (!key.equals("ca-file") || isEmpty(section.get("trusted-ca-file"))) {
                        security(security, name + "." + key, String.valueOf(key), inner);
                    }
                });
            } else if (name.equals(SOCKETS)) {
                section.forEach((key, inner) -> set(name + "." + key, "socket-" + key, inner));
            } else {
                discovery("", section);
            }
        } else if (!isEmpty(value)) {
            throw invalid("has a value where " + name + " needs a section");
        }
    }

    /**
     * Sets a flag's value.
     *
     * @param path the key's path in the file
     * @param given the flag's current or legacy name
     */
    private void set(String path, String given, @Nullable Object value) {
        String gate = LegacyFlags.gate(given);
        String name = LegacyFlags.currentName(given);
        Flag flag = table.find(name);
        EtcdFlag known = EtcdFlags.find(name);
        RemovedFlag removed = RemovedFlags.find(name);
        if (gate != null) {
            if (!isEmpty(value)) {
                gates.add(gate + "=" + YamlScalars.normalizeBoolean(String.valueOf(value)));
            }
        } else if (flag != null && !name.equals("config-file")) {
            put(flag, text(flag, value));
        } else if (known != null) {
            if (!isEmpty(value)) {
                String text = String.valueOf(value);
                known.check(path + " in " + file, known.isBoolean() ? YamlScalars.normalizeBoolean(text) : text);
            }
        } else if (removed != null) {
            if (!isEmpty(value)) {
                if (!YamlScalars.normalizeBoolean(String.valueOf(value)).equals("false")) {
                    removed.check(path + " in " + file, String.valueOf(value));
                }
                removedFlags.put(path, removed.instead());
            }
        } else if (PROTECTIVE
                .matcher(path + (value instanceof Map<?, ?> inner ? inner.keySet() : ""))
                .find()) {
            throw invalid("has an unknown key: " + path);
        } else {
            removedFlags.put(path, UNKNOWN);
        }
    }

    /**
     * Applies a key from one of etcd's TLS sections. Some of these keys have no effect in Quoin. Such a key causes no
     * warning if its value is empty or false, because etcd's sample file lists these keys.
     */
    private void security(SecuritySection section, String path, String key, @Nullable Object value) {
        String name = section.flag(key);
        if (name == null) {
            throw invalid("has an unknown key: " + path);
        }
        if (table.find(name) != null || EtcdFlags.find(name) != null || RemovedFlags.find(name) != null) {
            set(path, name, value);
        } else if (!isEmpty(value)
                && !YamlScalars.normalizeBoolean(String.valueOf(value)).equals("false")) {
            removedFlags.put(path, "this section has no such setting");
        }
    }

    private void discovery(String above, Map<?, ?> section) {
        section.forEach((key, inner) -> {
            String path = above + key;
            String name = DiscoverySection.flag(path);
            if (name != null) {
                set(DiscoverySection.NAME + "." + path, name, inner);
            } else if (inner instanceof Map<?, ?> below) {
                discovery(path + ".", below);
            } else if (!isEmpty(inner)) {
                throw invalid("has an unknown key: " + DiscoverySection.NAME + "." + path);
            }
        });
    }

    /** Returns true if a value is empty. As in etcd, a key with an empty value keeps its default. */
    private static boolean isEmpty(@Nullable Object value) {
        return value == null || value.equals("") || value instanceof Collection<?> list && list.isEmpty();
    }

    private String text(Flag flag, @Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Map<?, ?> map -> throw invalid("has a section where " + flag.name() + " needs a value");
            case Collection<?> list
            when flag.key().type() == ConfigType.LIST ->
                list.stream().filter(Objects::nonNull).map(String::valueOf).collect(Collectors.joining(","));
            case Collection<?> list -> throw invalid("has a list where " + flag.name() + " needs one value");
            default -> YamlScalars.flag(flag.key().type(), value.toString());
        };
    }

    private void put(Flag flag, String text) {
        if (text.isEmpty()) {
            return;
        }
        try {
            texts.put(flag.name(), flag.read(text));
        } catch (ConfigException e) {
            throw new ConfigException(file + ": " + e.getMessage());
        }
    }

    private ConfigException invalid(String what) {
        return new ConfigException("configuration file " + file + " " + what);
    }
}
