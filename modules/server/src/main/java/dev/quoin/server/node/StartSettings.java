package dev.quoin.server.node;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import dev.quoin.net.client.NetOptions;
import dev.quoin.server.config.DistributionDefaults;
import dev.quoin.server.config.NodeKeys;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.plugin.PluginCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads the configuration, and loads bundled plugins as their keys appear. At first, only the keys of the node and of
 * the already loaded plugins are known. If a key is unknown, this class loads the bundled plugin that may declare the
 * key, and tries again. As a last resort before it reports an error, it loads all remaining plugins.
 */
public final class StartSettings {
    private static final String OURS = "QUOIN_";

    /** The bundled plugins that implement etcd's flags, which lack the plugin's name as a prefix. */
    private static final List<String> WITH_ETCD_FLAGS = List.of("tls", "http");

    private StartSettings() {}

    /** Reads the settings from the arguments, the environment variables and the configuration file. */
    public static Settings read(List<String> arguments, Map<String, String> variables, PluginCatalog plugins) {
        if (variables.containsKey(DistributionDefaults.TRAINING)) {
            // A flag's type decides whether its default applies, and only its plugin knows the type.
            DistributionDefaults.settings(plugins.defaults()).keySet().forEach(plugins::loadOwner);
        }
        Map<String, String> selection = DistributionDefaults.selection(plugins.defaults(), variables);
        while (true) {
            Settings settings;
            try {
                settings = Settings.read(arguments, variables, NodeKeys.spec(selection), owners(plugins));
                settings = settings.withDefaults(
                        DistributionDefaults.settings(plugins.defaults(), variables, settings.table()));
            } catch (UsageException | ConfigException e) {
                if (loadOwner(unknownKey(e), plugins) || plugins.complete()) {
                    continue;
                }
                throw e;
            }
            if (settings.unknownVariables().stream()
                    .noneMatch(name -> name.startsWith(OURS) && loadOwner(flag(name), plugins))) {
                return settings;
            }
        }
    }

    /** Returns the last word of an error message. If the error is about an unknown key, that word is the key. */
    private static String unknownKey(RuntimeException error) {
        String message = String.valueOf(error.getMessage());
        String word = message.substring(message.lastIndexOf(' ') + 1);
        return word.replaceFirst("^--?", "");
    }

    private static String flag(String variable) {
        return variable.substring(OURS.length()).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Loads a plugin that may declare the flag. Returns false if no such plugin remains to be loaded. */
    private static boolean loadOwner(String flag, PluginCatalog plugins) {
        return plugins.loadOwner(flag) || WITH_ETCD_FLAGS.stream().anyMatch(plugins::load);
    }

    /** Returns the providers that declare configuration keys: the plugins, and the listener that transports share. */
    private static List<Provider> owners(PluginCatalog plugins) {
        List<Provider> owners = new ArrayList<>(plugins.providers());
        owners.add(NetOptions.KEYS);
        return owners;
    }
}
