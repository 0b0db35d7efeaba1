package dev.quoin.server.plugin;

import dev.quoin.api.config.ConfigException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.spi.ToolProvider;

/**
 * Loads tools on demand from a subdirectory of {@code lib/}. A tool's libraries stay off the module path, where they
 * could clash with a plugin's. A package that the boot layer has is taken from there.
 */
public final class Tools {
    private Tools() {}

    /** Returns the named tool, or empty if the distribution was assembled without it. */
    public static Optional<ToolProvider> find(Path dir, String name) {
        if (!Files.isDirectory(dir)) {
            return Optional.empty();
        }
        List<Path> jars = PluginLocation.at(dir).jars();
        URL[] urls = jars.stream().map(Tools::url).toArray(URL[]::new);
        // The loader is not closed, because the tool loads classes for as long as it runs. The loader and the tool are
        // garbage collected afterwards.
        ClassLoader loader = new URLClassLoader("tools", urls, ClassLoader.getPlatformClassLoader());
        return ServiceLoader.load(ToolProvider.class, loader).stream()
                .map(ServiceLoader.Provider::get)
                .filter(tool -> tool.name().equals(name))
                .findFirst();
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new ConfigException("cannot load " + jar + ": " + e.getMessage());
        }
    }
}
