package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import dev.quoin.server.plugin.PluginWarnings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Runs a new distribution's own launcher, which finds the mistakes that involve several settings or files. */
record TrialRun(Path home) {
    void checkDefaults(List<Recipe.Setting> defaults) throws IOException {
        try {
            run("config", _ -> {});
        } catch (ConfigException e) {
            List<String> words = List.of(String.valueOf(e.getMessage()).split("--|[^a-z0-9-]"));
            throw defaults.stream()
                    .filter(setting -> words.contains(setting.name()))
                    .findFirst()
                    .orElse(defaults.getFirst())
                    .place()
                    .error(e.getMessage());
        }
    }

    void checkPlugins(List<Recipe.Plugin> plugins) throws IOException {
        try {
            run("plugins", this::warnIfIgnored);
        } catch (ConfigException e) {
            throw plugins.stream()
                    .filter(plugin -> String.valueOf(e.getMessage()).contains("plugins/" + plugin.name()))
                    .findFirst()
                    .orElse(plugins.getFirst())
                    .place()
                    .error(e.getMessage());
        }
    }

    private void warnIfIgnored(String line) {
        if (line.contains(": ignoring this line: ")) {
            PluginWarnings.add(shorten(line));
        }
    }

    private String shorten(String message) {
        return message.replaceFirst("^quoin: (lib/defaults: )?", "").replace(home + "/", "");
    }

    private void run(String command, Consumer<String> reader) throws IOException {
        ProcessBuilder launcher =
                new ProcessBuilder("sh", home.resolve("bin/quoin").toString(), command);
        launcher.environment().keySet().removeIf(name -> name.matches("(QUOIN|ETCD)_(?!JAVA_OPTS).*"));
        try {
            Jdk.run(launcher, reader);
        } catch (ConfigException e) {
            throw new ConfigException(shorten(String.valueOf(e.getMessage())));
        }
    }
}
