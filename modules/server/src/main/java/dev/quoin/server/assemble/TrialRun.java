package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs a new distribution's own launcher, which finds the mistakes that involve several settings or files. */
record TrialRun(Path home) {
    void checkDefaults(List<Recipe.Setting> defaults) throws IOException {
        try {
            run("config");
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
            run("plugins");
        } catch (ConfigException e) {
            throw plugins.stream()
                    .filter(plugin -> String.valueOf(e.getMessage()).contains("plugins/" + plugin.name()))
                    .findFirst()
                    .orElse(plugins.getFirst())
                    .place()
                    .error(e.getMessage());
        }
    }

    private void run(String command) throws IOException {
        ProcessBuilder launcher =
                new ProcessBuilder("sh", home.resolve("bin/quoin").toString(), command);
        launcher.environment().keySet().removeIf(name -> name.matches("(QUOIN|ETCD)_(?!JAVA_OPTS).*"));
        try {
            Jdk.run(launcher);
        } catch (ConfigException e) {
            throw new ConfigException(String.valueOf(e.getMessage())
                    .replaceFirst("^quoin: (lib/defaults: )?", "")
                    .replace(home + "/", ""));
        }
    }
}
