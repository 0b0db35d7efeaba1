package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.command.Flags;
import dev.quoin.cli.text.Raw;
import dev.quoin.server.config.DistributionDefaults;
import dev.quoin.server.config.EncryptionKeys;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.node.StartSettings;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Completes the flags of a tool that creates a member from that member's configuration. Flags take precedence. */
final class MemberSettings {
    static final Flag CONFIG_FILE =
            Flag.string("config-file", "", "the member's configuration file, for the flags that are not given");

    private static final String ETCD_CONFIG_FILE = "ETCD_CONFIG_FILE";
    private static final String KEY_FILE = "encryption-key-file";
    private static final String KEY_COMMAND = "encryption-key-command";
    private static final String ENCRYPTION = "encryption";
    private static final String CLUSTER = "initial-cluster";
    private static final String PEER_URLS = "initial-advertise-peer-urls";
    private static final List<String> FORMAT = List.of("backend", "consensus");
    private static final List<String> PLACE =
            List.of("name", "data-dir", "wal-dir", CLUSTER, "initial-cluster-token", PEER_URLS);
    private static final List<String> DISCOVERY = List.of("discovery-srv", "discovery-token");

    private final ToolContext with;
    private final ToolArguments given;
    private final Flags flags;
    private final Settings settings;

    private MemberSettings(ToolContext with, ToolArguments given, Map<String, String> variables) {
        this.with = with;
        this.given = given;
        this.flags = given.read().flags();
        String file = given.text(CONFIG_FILE.name());
        List<String> arguments = file.isEmpty() ? List.of() : List.of("--config-file=" + file);
        this.settings = StartSettings.read(arguments, relevant(variables), with.plugins());
    }

    /**
     * Takes the settings from the configuration file or the variables, as the member does. If the flags name another
     * member or directory, takes only the format: a trial restore must not get the production peers or log directory. A
     * dry run creates no member, and takes nothing.
     */
    static void apply(ToolContext with, ToolArguments given, Map<String, String> variables) {
        if (given.on("dry-run")) {
            return;
        }
        MemberSettings member = new MemberSettings(with, given, variables);
        member.applyFormat();
        if (member.isConfiguredMember()) {
            member.applyPlace();
        } else if (PLACE.stream().anyMatch(key -> member.isSet(key) && member.takes(key))) {
            with.messages()
                    .println("ignoring the configured name, directories and cluster, because --name or --data-dir"
                            + " differs from the configuration");
        }
    }

    private boolean isConfiguredMember() {
        if (flags.isGiven("name") && !given.text("name").equals(settings.text("name"))) {
            return false;
        }
        String configured = settings.text("data-dir");
        return !flags.isGiven("data-dir")
                || (configured != null && absolute(configured).equals(absolute(given.text("data-dir"))));
    }

    private static Path absolute(String path) {
        return Path.of(path).toAbsolutePath().normalize();
    }

    /**
     * Takes all settings from {@code --config-file}, but only the backend, engine and encryption from variables.
     * Scripts for etcdutl rely on its default name and directory, even if they run in a member's environment.
     */
    static void applyLikeEtcdutl(ToolContext with, ToolArguments given, Map<String, String> variables) {
        Map<String, String> kept = new HashMap<>(variables);
        // etcdutl works even if etcd's own variables are invalid, or name an unusable file.
        Stream.concat(PLACE.stream(), DISCOVERY.stream()).forEach(key -> kept.remove("ETCD_" + variableName(key)));
        MemberSettings member;
        try {
            member = new MemberSettings(with, given, kept);
        } catch (ConfigException | UsageException e) {
            String file = kept.getOrDefault(ETCD_CONFIG_FILE, "").strip();
            if (mentions(file, List.of("encryption-key"))) {
                throw e;
            }
            // If the error has another cause, this attempt throws it again.
            kept.remove(ETCD_CONFIG_FILE);
            member = new MemberSettings(with, given, kept);
            if (isUnreadable(file) && !member.decidesEncryption()) {
                throw new ConfigException(ETCD_CONFIG_FILE + " may name encryption keys, but " + file
                        + " cannot be read: grant access, pass --" + KEY_FILE + ", or unset the variable");
            }
            with.messages()
                    .println("warning: taking no backend or encryption keys from " + ETCD_CONFIG_FILE + ": "
                            + e.getMessage());
        }
        member.applyFormat();
        if (!given.text(CONFIG_FILE.name()).isEmpty()) {
            member.applyPlace();
        }
    }

    /** Returns true if a flag or a setting supplies keys, or turns encryption off. */
    private boolean decidesEncryption() {
        return isSet(ENCRYPTION) || Stream.of(KEY_FILE, KEY_COMMAND).anyMatch(key -> flags.isGiven(key) || isSet(key));
    }

    /** Returns true if this user cannot read the file, but a member might. */
    static boolean isUnreadable(String file) {
        Path path = Path.of(file);
        return !Files.isReadable(path) && !Files.notExists(path) && !Files.isDirectory(path);
    }

    /** Returns true if a line of the file, other than a comment, contains one of the keys. */
    static boolean mentions(String file, List<String> keys) {
        try {
            return Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> !line.strip().startsWith("#"))
                    .anyMatch(line -> keys.stream().anyMatch(line::contains));
        } catch (IOException e) {
            return false;
        }
    }

    /** Omits the other variables, so that an invalid one that does not matter here cannot stop a restore. */
    private static Map<String, String> relevant(Map<String, String> variables) {
        List<String> others = List.of(CONFIG_FILE.name(), KEY_FILE, KEY_COMMAND, ENCRYPTION);
        Map<String, String> kept = new HashMap<>(variables);
        kept.keySet()
                .retainAll(Stream.of(FORMAT, PLACE, DISCOVERY, others)
                        .flatMap(List::stream)
                        .map(MemberSettings::variableName)
                        .flatMap(name -> Stream.of("QUOIN_" + name, "ETCD_" + name))
                        .toList());
        if (variables.containsKey(DistributionDefaults.TRAINING)) {
            kept.put(DistributionDefaults.TRAINING, "true");
        }
        return kept;
    }

    static String variableName(String key) {
        return key.replace('-', '_').toUpperCase(Locale.ROOT);
    }

    private void applyFormat() {
        ConfigValues values = settings.node();
        FORMAT.forEach(key -> offer(key, values.text(key)));
        if (flags.isGiven(KEY_FILE) || flags.isGiven(KEY_COMMAND) || !values.flag(ENCRYPTION)) {
            return;
        }
        if (!isSet(KEY_FILE) && !isSet(KEY_COMMAND)) {
            // Fails if the configuration demands encryption without keys.
            EncryptionKeys.read(values);
        }
        copy(KEY_FILE);
        copy(KEY_COMMAND);
    }

    private void applyPlace() {
        PLACE.forEach(this::copy);
        if (!takes(CLUSTER)) {
            return;
        }
        if (DISCOVERY.stream().anyMatch(this::isSet)) {
            throw new UsageException("--" + CLUSTER + " must be given, because a restore does not use discovery");
        }
        if (isSet(PEER_URLS)) {
            String name = given.text("name");
            offer(
                    CLUSTER,
                    given.texts(PEER_URLS).stream().map(url -> name + "=" + url).collect(Collectors.joining(",")));
        }
    }

    private void copy(String key) {
        String text = settings.text(key);
        if (text != null && !text.isEmpty()) {
            offer(key, key.equals(PEER_URLS) ? String.join(",", settings.node().list(key)) : text);
        }
    }

    private boolean isSet(String key) {
        String text = settings.text(key);
        return text != null && !text.isEmpty();
    }

    /** Returns true if the tool has the flag, and it has no value yet. */
    private boolean takes(String key) {
        return !flags.isGiven(key)
                && flags.known().stream().anyMatch(flag -> flag.name().equals(key));
    }

    private void offer(String key, String text) {
        if (takes(key) && flags.offer(key, Raw.ofText(text)) && isSet(key)) {
            // A command may contain a secret.
            String value = key.equals(KEY_COMMAND) ? "" : "=" + text;
            with.messages().println("using --" + key + value + " from " + settings.origin(key));
        }
    }
}
