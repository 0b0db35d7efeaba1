package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An installed distribution that is assembled again on this version. It is only read. */
record Predecessor(Path home) {
    /** Returns its recipe, with the plugins that the recipe does not list: those inherited, or added by hand. */
    Recipe recipe() throws IOException {
        Path file = home.resolve("recipe.yaml");
        if (!Files.isRegularFile(file) || !Files.isRegularFile(home.resolve("lib/shipped-plugins"))) {
            throw new ConfigException("--from " + home + " is not an assembled distribution with a recipe.yaml");
        }
        Recipe recipe = RecipeFile.read(file);
        List<String> listed = new ArrayList<>(Files.readAllLines(home.resolve("lib/shipped-plugins")));
        recipe.plugins().forEach(plugin -> listed.add(plugin.name()));
        List<Recipe.Plugin> plugins = new ArrayList<>(recipe.plugins());
        for (Path path : Staging.list(home.resolve("plugins"))) {
            String name = path.getFileName().toString();
            if (!listed.contains(name) && !name.startsWith(".") && (Files.isDirectory(path) || name.endsWith(".jar"))) {
                plugins.add(Recipe.Plugin.at(Recipe.Place.FLAGS, path));
            }
        }
        return recipe.withPlugins(plugins);
    }

    /** Returns the file names of its third-party plugins that a new distribution lacks. */
    List<String> pluginsMissingFrom(PartSet set) throws IOException {
        return recipe().plugins().stream()
                .map(Recipe.Plugin::name)
                .filter(name -> set.parts().stream().map(Part::dir).noneMatch(name::equals))
                .toList();
    }

    /** Throws if a runtime from this Java installation would not start on the machines that run the distribution. */
    void requireSameArchitecture(Path java) throws IOException {
        Optional<CpuArchitecture> installed = CpuArchitecture.ofJava(home.resolve("runtime"));
        if (installed.isPresent() && !installed.equals(CpuArchitecture.ofJava(java))) {
            throw new ConfigException("--from " + home + " is for Linux on " + installed.get()
                    + ", but this Java is not: name a Java installation for the target with --java");
        }
    }

    /** Returns the installed copy of a plugin. A new download could have other dependencies, or be unavailable. */
    Path copyOf(Recipe.Plugin plugin) {
        return home.resolve("plugins").resolve(plugin.name());
    }

    /** Returns its default settings, which include the choice of plugins that the recipe left open. */
    Map<String, String> defaults() throws IOException {
        Map<String, String> defaults = new TreeMap<>();
        for (String line : Files.readAllLines(home.resolve("lib/defaults"))) {
            String[] setting = line.split("=", 2);
            if (setting.length == 2 && !line.startsWith("#")) {
                defaults.put(setting[0], setting[1]);
            }
        }
        return defaults;
    }
}
