package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigKey;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.cli.command.Flag;
import dev.quoin.server.config.DistributionDefaults;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.data.StoreOpener;
import dev.quoin.server.node.StartSettings;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.tool.ToolArguments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a backend's settings for a tool. The tool's flags override the configuration that a member would read. */
final class BackendSettings {
    /** The flag of the tools that take nothing else from the file. */
    static final Flag CONFIG_FILE =
            Flag.string("config-file", "", "the member's configuration file, only for the backend's settings");

    private final ToolContext with;
    private final ToolArguments given;
    private final Map<String, String> variables;

    BackendSettings(ToolContext with, ToolArguments given) {
        this(with, given, System.getenv());
    }

    BackendSettings(ToolContext with, ToolArguments given, Map<String, String> variables) {
        this.with = with;
        this.given = given;
        this.variables = variables;
    }

    /** Returns the flags of the loaded backends. */
    static Flag[] flags(PluginCatalog plugins) {
        return MemberFlags.ofPlugins(plugins, Kind.BACKEND).toArray(Flag[]::new);
    }

    StoreOpener opener(StorageBackendProvider backend, Sealing sealing, MemberIdentity owner) {
        return new StoreOpener(backend, of(backend), sealing, owner);
    }

    ConfigValues of(StorageBackendProvider backend) {
        Map<String, String> flags = new HashMap<>();
        List<String> unset = new ArrayList<>();
        // Other variables are left out, so that an invalid one cannot stop a recovery.
        Map<String, String> relevant = new HashMap<>(variables);
        relevant.keySet().retainAll(List.of(DistributionDefaults.TRAINING));
        for (ConfigKey key : backend.configSpec().keys()) {
            String flag = key.flag(backend.name());
            if (given.read().flags().isGiven(flag)) {
                flags.put(flag, given.text(flag));
            } else {
                unset.add(flag);
                relevant.putAll(variablesOf(flag));
                // A key inherits the member setting of the same name.
                relevant.putAll(variablesOf(key.name()));
            }
        }
        return read(relevant, unset).with(flags).of(backend);
    }

    /** Like etcdutl, tolerates a variable that names an unusable file, unless that file has a needed setting. */
    private Settings read(Map<String, String> relevant, List<String> needed) {
        String file = given.text(CONFIG_FILE.name());
        if (!file.isEmpty()) {
            return StartSettings.read(List.of("--config-file=" + file), relevant, with.plugins());
        }
        Map<String, String> files = variablesOf(CONFIG_FILE.name());
        Map<String, String> all = new HashMap<>(relevant);
        all.putAll(files);
        try {
            return StartSettings.read(List.of(), all, with.plugins());
        } catch (ConfigException | UsageException e) {
            if (files.values().stream().anyMatch(name -> MemberSettings.mentions(name.strip(), needed))) {
                throw e;
            }
            String own = files.getOrDefault("QUOIN_CONFIG_FILE", "").strip();
            if (!needed.isEmpty() && !own.isEmpty() && MemberSettings.isUnreadable(own)) {
                throw new ConfigException("QUOIN_CONFIG_FILE may have settings of the backend, but " + own
                        + " cannot be read: grant access, or unset the variable");
            }
            // If the error has another cause, this attempt throws it again.
            Settings settings = StartSettings.read(List.of(), relevant, with.plugins());
            with.messages().println("warning: taking no backend settings from the file: " + e.getMessage());
            return settings;
        }
    }

    private Map<String, String> variablesOf(String flag) {
        String name = MemberSettings.variableName(flag);
        Map<String, String> found = new HashMap<>(variables);
        found.keySet().retainAll(List.of("QUOIN_" + name, "ETCD_" + name));
        return found;
    }
}
