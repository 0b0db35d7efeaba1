package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import dev.quoin.server.config.EffectiveConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The description of a new distribution, from a file or from flags.
 *
 * @param place where the list of parts begins
 * @param repositories the URLs of Maven repositories, by ID
 */
record Recipe(
        Place place,
        List<PartName> parts,
        List<Plugin> plugins,
        Map<String, String> repositories,
        List<Setting> defaults,
        boolean aotCache,
        boolean uncompressed) {
    /** The file and line of an entry, as a prefix for errors. */
    record Place(String prefix) {
        static final Place FLAGS = new Place("");

        ConfigException error(@Nullable String message) {
            return new ConfigException(prefix + message);
        }

        /** Runs a step, and attributes its error to this place. */
        <T> T attribute(Supplier<T> step) {
            try {
                return step.get();
            } catch (ConfigException e) {
                throw error(e.getMessage());
            }
        }

        /** Returns the user's name for the list of parts. */
        String partsKey() {
            return equals(FLAGS) ? "--with" : "\"parts\"";
        }
    }

    record PartName(Place place, String name) {}

    /**
     * A third-party plugin.
     *
     * @param source Maven coordinates, or an absolute path
     * @param name its file name in {@code plugins/}
     */
    record Plugin(Place place, boolean maven, String source, String name) {
        static Plugin at(Place place, Path path) {
            Path absolute = path.toAbsolutePath().normalize();
            return new Plugin(place, false, absolute.toString(), String.valueOf(absolute.getFileName()));
        }
    }

    record Setting(Place place, String name, List<String> values) {}

    static Recipe ofFlags(List<String> parts, List<String> plugins) {
        return new Recipe(
                Place.FLAGS,
                parts.stream().map(name -> new PartName(Place.FLAGS, name)).toList(),
                plugins.stream()
                        .map(path -> Plugin.at(Place.FLAGS, Path.of(path)))
                        .toList(),
                Map.of(),
                List.of(),
                true,
                false);
    }

    Recipe withPlugins(List<Plugin> all) {
        return new Recipe(place, parts, all, repositories, defaults, aotCache, uncompressed);
    }

    /** Adds each actual default that differs from the one that this recipe yields without {@code --from}. */
    Recipe withInherited(Map<String, String> actual, Map<String, String> plain) {
        List<Setting> all = new ArrayList<>(defaults);
        actual.forEach((name, value) -> {
            if (!value.equals(plain.get(name))) {
                all.add(new Setting(place, name, List.of(value)));
            }
        });
        return new Recipe(place, parts, plugins, repositories, all, aotCache, uncompressed);
    }

    /** Applies the switches {@code --without-cache} and {@code --uncompressed}. */
    Recipe withSwitches(boolean withoutCache, boolean uncompress) {
        return new Recipe(
                place, parts, plugins, repositories, defaults, aotCache && !withoutCache, uncompressed || uncompress);
    }

    /** Returns the recipe that the result keeps. Its paths lead to the result's own copies of the plugins. */
    String yaml() {
        List<String> lines =
                new ArrayList<>(List.of("# The recipe of this distribution, for quoin assemble --recipe.", "parts:"));
        parts.forEach(part -> lines.add("  - " + part.name()));
        lines.add("plugins:");
        for (Plugin plugin : plugins) {
            lines.add(
                    plugin.maven()
                            ? "  - maven: " + plugin.source() + "\n    name: " + plugin.name()
                            : "  - path: " + EffectiveConfig.quoted("plugins/" + plugin.name()));
        }
        lines.add("repositories:");
        repositories.forEach((id, url) -> lines.add("  " + id + ": " + EffectiveConfig.quoted(url)));
        lines.add("defaults:");
        defaults.forEach(
                each -> lines.add("  " + each.name() + ": " + EffectiveConfig.quoted(String.join(",", each.values()))));
        lines.add("aot-cache: " + aotCache);
        lines.add("uncompressed: " + uncompressed);
        return String.join("\n", lines) + "\n";
    }
}
