package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The default settings of an assembled distribution, which are lines of the form {@code flag=value} in
 * {@code lib/defaults}.
 */
public final class DistributionDefaults {
    /** The origin of such a setting. */
    static final String ORIGIN = "lib/defaults";

    /** The keys whose defaults {@link NodeKeys} takes. */
    private static final Set<String> IN_SPEC =
            Set.of("backend", "consensus", "transport", "peer-transport", NodeKeys.PLUGIN_DIR);

    /** With a default {@code wal-dir}, a member would not find the log that a restore or an import has written. */
    private static final Set<String> NEVER = Set.of("wal-dir", "config-file", "force-new-cluster", NodeKeys.PLUGIN_DIR);

    /**
     * Set by {@code bin/make-cache} and by the checks, benchmarks and torture tests of {@code quoin-tools}, whose
     * members must not use a real member's directories, archive or log service.
     */
    public static final String TRAINING = "_QUOIN_TRAINING";

    private DistributionDefaults() {}

    /**
     * Returns the defaults for {@link NodeKeys}. A training member ignores a transport's default URLs, which a real
     * member may be using, so it also omits that transport if it has another.
     */
    public static Map<String, String> selection(Map<String, String> all, Map<String, String> variables) {
        if (!variables.containsKey(TRAINING)) {
            return all;
        }
        List<String> transports =
                new ArrayList<>(List.of(all.getOrDefault("transport", "").split(",")));
        Map<String, String> selection = new TreeMap<>(all);
        if (transports.removeIf(name -> all.containsKey(name + "-listen-urls")) && !transports.isEmpty()) {
            selection.put("transport", String.join(",", transports));
        }
        return selection;
    }

    /** Returns the defaults that {@link NodeKeys} does not take. */
    public static Map<String, String> settings(Map<String, String> all) {
        Map<String, String> settings = new TreeMap<>(all);
        settings.keySet().removeAll(IN_SPEC);
        return settings;
    }

    /** Returns the defaults for {@link Settings#withDefaults}. */
    public static Map<String, String> settings(
            Map<String, String> all, Map<String, String> variables, FlagTable table) {
        Map<String, String> settings = settings(all);
        if (variables.containsKey(TRAINING)) {
            // The choice of a log goes with its address. Otherwise the plugin would use its own default address.
            settings.keySet().removeIf(name -> !name.equals("memory") && !tunesPlugin(name, table));
        }
        return settings;
    }

    /**
     * Texts and lists may name real data. Bare flags, such as {@code client-cert-auth}, and overrides of the node's
     * flags depend on settings that a test member ignores.
     */
    private static boolean tunesPlugin(String name, FlagTable table) {
        Flag flag = table.find(name);
        return flag != null
                && !flag.key().bare()
                && NodeKeys.spec().key(flag.key().name()).isEmpty()
                && flag.key().type() != ConfigType.TEXT
                && flag.key().type() != ConfigType.LIST;
    }

    /**
     * Converts a YAML value, as it is written in a configuration file, to a flag's text.
     *
     * @throws ConfigException if the value is invalid, or the setting cannot have a default
     */
    public static String text(FlagTable table, String name, List<String> values) {
        Flag flag = table.find(name);
        if (flag == null) {
            throw new ConfigException("unknown setting \"" + name
                    + "\": use the name of a flag of the server or an included plugin, without dashes in front");
        }
        if (NEVER.contains(name)) {
            throw new ConfigException(name + " cannot have a default: set it when you start a member");
        }
        String given = String.join(",", values);
        if (given.isBlank()
                || given.lines().count() > 1
                || values.size() > 1 && flag.key().type() != ConfigType.LIST) {
            throw new ConfigException(name + " needs one value on one line");
        }
        if (EffectiveConfig.isSecret(flag, given)) {
            throw new ConfigException(
                    name
                            + " holds a secret, which every copy of the distribution would reveal: set it when you start a member");
        }
        String text = flag.read(YamlScalars.flag(flag.key().type(), given));
        flag.key().read(name, text);
        return flag.key().type() == ConfigType.LIST ? text.replaceAll("\\s*,\\s*", ",") : text;
    }
}
