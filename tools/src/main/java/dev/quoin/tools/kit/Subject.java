package dev.quoin.tools.kit;

import dev.quoin.api.Provider;
import dev.quoin.testkit.crash.JavaCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** The plugin under test. JUnit creates the kits, so they get their parameters from system properties. */
public final class Subject {
    /** The placeholder that gives each test an archive or a log of its own. */
    public static final String ID = "{id}";

    private static final String PREFIX = "quoin.check.";

    private Subject() {}

    /**
     * Returns the JVM options that describe a plugin.
     *
     * @param location the URL of an archive, or the path of a page
     * @param flags the values of the plugin's flags, by name without dashes
     */
    public static List<String> options(
            Path server, Path plugins, String name, String location, Map<String, String> flags) {
        List<String> values = new ArrayList<>(
                List.of("server=" + server, "plugins=" + plugins, "name=" + name, "location=" + location));
        flags.forEach((flag, value) -> values.add("flag." + flag + "=" + value));
        return values.stream().map(value -> "-D" + PREFIX + value).toList();
    }

    /** Returns the JVM options with which a kit and its child JVMs load a plugin from its jar or directory. */
    public static List<String> loaderOptions(Path home, String kind) {
        return List.of(
                "-D" + PREFIX + "home=" + home,
                "-D" + PREFIX + "kind=" + kind,
                "-D" + JavaCommand.PROVIDER_SUPPLIER + "=" + ServerLoader.class.getName(),
                "--add-exports=" + ServerLoader.MODULE + "/" + ServerLoader.PACKAGE + "=ALL-UNNAMED");
    }

    static String property(String name) {
        return Objects.requireNonNull(System.getProperty(PREFIX + name), name);
    }

    static String location() {
        return property("location").replace(ID, newId());
    }

    static <P extends Provider> P provider(Class<P> type) {
        Provider provider = new ServerLoader().get();
        if (!type.isInstance(provider)) {
            throw new IllegalStateException(provider.name() + " is not a " + type.getSimpleName());
        }
        return type.cast(provider);
    }

    static Map<String, String> config(Provider provider) {
        String id = newId();
        Map<String, String> config = new LinkedHashMap<>();
        for (var key : provider.configSpec().keys()) {
            String value = System.getProperty(PREFIX + "flag." + key.flag(provider.name()));
            if (value != null) {
                config.put(key.name(), value.replace(ID, id));
            }
        }
        return config;
    }

    /** Returns a word that is valid as the name of a file, a table and a topic. */
    private static String newId() {
        return "kit" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits());
    }
}
