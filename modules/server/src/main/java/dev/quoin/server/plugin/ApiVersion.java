package dev.quoin.server.plugin;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The API version that a plugin was built for, from its module descriptor or manifest. A plugin also runs on every
 * later version.
 */
record ApiVersion(int major, int minor) {
    static final String MANIFEST_ENTRY = "Quoin-Api-Version";

    /** The first stable API version. */
    private static final ApiVersion FIRST = new ApiVersion(0, 1);

    /**
     * Rejects a plugin that was built for an incompatible API version.
     *
     * @throws ConfigException naming both versions and the remedy
     */
    static void check(Path plugin, ModuleDescriptor descriptor) {
        descriptor.requires().stream()
                .filter(required -> required.name().equals(PluginLayer.API))
                .findFirst()
                .flatMap(ModuleDescriptor.Requires::rawCompiledVersion)
                .flatMap(ApiVersion::parse)
                .ifPresent(built -> built.requireSupported(plugin));
    }

    /** Checks the value of a manifest entry in the same way. */
    static void check(Path plugin, String declared) {
        parse(declared.strip())
                .orElseThrow(() -> new ConfigException("plugin " + plugin + " cannot be used: " + MANIFEST_ENTRY
                        + " in its manifest is \"" + declared + "\", not a version such as " + FIRST))
                .requireSupported(plugin);
    }

    private void requireSupported(Path plugin) {
        Optional<ApiVersion> ours = Optional.ofNullable(
                        Provider.class.getModule().getDescriptor())
                .flatMap(ModuleDescriptor::rawVersion)
                .flatMap(ApiVersion::parse);
        if (ours.isEmpty() || ours.get().runs(this)) {
            return;
        }
        throw new ConfigException("plugin " + plugin + " cannot be used: it was built for version " + this
                + " of the API, but this Quoin provides " + ours.get()
                + (isAfter(ours.get())
                        ? ": use a newer Quoin, or an older version of the plugin"
                        : ": use a newer version of the plugin"));
    }

    private static Optional<ApiVersion> parse(String text) {
        String[] numbers = text.split("[.-]", 3);
        try {
            return Optional.of(new ApiVersion(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1])));
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    boolean runs(ApiVersion built) {
        return !built.isAfter(this) && !FIRST.isAfter(built);
    }

    private boolean isAfter(ApiVersion other) {
        return major > other.major || major == other.major && minor > other.minor;
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
