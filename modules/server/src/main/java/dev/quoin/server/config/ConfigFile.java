package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the YAML file of {@code --config-file}, whose keys are the flag names. As in etcd, an integer duration is in
 * nanoseconds. A list may be a YAML list or a comma-separated string. etcd ignores unknown and repeated keys, and later
 * documents. Any of those may be a setting that protects data or access, so only the listed ones are ignored here.
 */
final class ConfigFile {
    /** Keys from etcd's flags and templates that Quoin does not know, and that protect nothing. */
    private static final Set<String> HARMLESS = Set.of(
            "config-file",
            "experimental-local-address",
            "experimental-set-member-localaddr",
            "experimental-wait-cluster-ready-timeout",
            "grpc-additional-server-options",
            "initial-corrupt-check");

    /** Matches the keys for logs, metrics, timing and limits, which concern neither data, the cluster nor security. */
    private static final Pattern TUNING = Pattern.compile("(experimental-)?("
            + "debug|logger|log-(level|format|outputs?|package-levels|rotation-config-json)|enable-log-rotation"
            + "|metrics|warning-.+|(enable-)?distributed-tracing.*"
            + "|heartbeat-interval|election-timeout|initial-election-tick-advance|grpc-keepalive-.+"
            + "|watch-progress-notify-interval|snapshot-(count|catch-?up-entries)|quota-backend-bytes"
            + "|max-(snapshots|wals|txn-ops|request-bytes|concurrent-streams)"
            + "|backend-(batch|bbolt)-.+|compaction-(batch-limit|sleep-interval)|proxy-.+)");

    private static final Pattern ALL_ADDRESSES = Pattern.compile("https?://0\\.0\\.0\\.0:([0-9]{1,5})");

    private static final String SOCKETS = "socket-options";

    private final Path file;
    private final FlagTable table;
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Map<String, String> removedFlags = new LinkedHashMap<>();
    private final Map<String, String> ignored = new LinkedHashMap<>();
    /** Feature gates that were set through legacy flags. */
    private final List<String> gates = new ArrayList<>();

    private ConfigFile(Path file, FlagTable table) {
        this.file = file;
        this.table = table;
    }

    static ConfigFile read(Path path, FlagTable table) {
        ConfigFile file = new ConfigFile(path, table);
        Object root = YamlFile.read(path, file::drop);
        if (root instanceof Map<?, ?> map) {
            map.forEach((key, value) -> file.parseEntry(String.valueOf(key), value));
        } else if (root != null) {
            throw file.invalid("is not a list of key: value lines");
        }
        if (!file.gates.isEmpty()) {
            file.texts.merge(LegacyFlags.GATES_FLAG, String.join(",", file.gates), LegacyFlags::joinGates);
        }
        // etcd requires advertised client URLs only with flags and variables.
        String listen = file.texts.get("listen-client-urls");
        if (listen != null) {
            file.texts.computeIfAbsent("advertise-client-urls", _ -> defaultClientUrl(listen));
        }
        // In a file, etcd takes 0 for the default.
        file.texts.remove("self-signed-cert-validity", "0");
        return file;
    }

    /** Returns the URL that etcd advertises by default. It considers only the first of the sorted listen URLs. */
    private static String defaultClientUrl(String listen) {
        return Stream.of(listen.split(",", -1))
                .map(String::strip)
                .min(String::compareTo)
                .map(ALL_ADDRESSES::matcher)
                .filter(Matcher::matches)
                .flatMap(url -> DefaultRoute.url(Integer.parseInt(url.group(1))))
                .orElse(NodeKeys.DEFAULT_CLIENT_URL);
    }

    private void drop(YamlFile.Dropped entry) {
        String where = entry.key() + " near line " + entry.line();
        if (isLost(entry.value(), entry.effective())
                && !TUNING.matcher(entry.key()).matches()) {
            throw invalid("sets " + where + ", but a repeated key replaces the earlier value, and only the first"
                    + " document counts: set it once, in the first document");
        }
        ignored.put(where, "a repeated key replaces the earlier value, and only the first document counts");
    }

    /** Returns true if a dropped value says something that the effective value does not. */
    private static boolean isLost(@Nullable Object dropped, @Nullable Object effective) {
        if (dropped instanceof Map<?, ?> section) {
            Map<?, ?> kept = effective instanceof Map<?, ?> map ? map : Map.of();
            return section.entrySet().stream().anyMatch(entry -> isLost(entry.getValue(), kept.get(entry.getKey())));
        }
        return !isEmpty(dropped) && !Objects.equals(dropped, effective);
    }

    /** Returns the unknown, repeated and later entries that are ignored, each with an explanation. */
    Map<String, String> ignored() {
        return ignored;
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
        } else if (HARMLESS.contains(path) && !(value instanceof Map)) {
            ignored.put(path, "the key is unknown");
        } else {
            throw invalid("has an unknown key: " + path);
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
