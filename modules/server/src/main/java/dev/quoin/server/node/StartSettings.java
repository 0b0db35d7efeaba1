package dev.quoin.server.node;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import dev.quoin.net.client.NetOptions;
import dev.quoin.server.config.NodeKeys;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.plugin.PluginCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads the configuration with the keys of the plugins that are loaded, and with those of all plugins if that does not
 * succeed.
 */
public final class StartSettings {
    private static final String OURS = "QUOIN_";

    private StartSettings() {}

    /** The settings of this start. */
    public static Settings read(List<String> arguments, Map<String, String> variables, PluginCatalog plugins) {
        try {
            Settings settings = Settings.read(arguments, variables, NodeKeys.spec(plugins.defaults()), owners(plugins));
            if (settings.unknownVariables().stream().noneMatch(name -> name.startsWith(OURS))) {
                return settings;
            }
        } catch (UsageException | ConfigException e) {
            // A plugin that is not loaded yet may declare the unknown key.
        }
        plugins.complete();
        return Settings.read(arguments, variables, NodeKeys.spec(plugins.defaults()), owners(plugins));
    }

    /** The plugins, and the listener that transports share. */
    private static List<Provider> owners(PluginCatalog plugins) {
        List<Provider> owners = new ArrayList<>(plugins.providers());
        owners.add(NetOptions.KEYS);
        return owners;
    }
}
