package dev.quoin.server.plugin;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/** Loads a plugin without a module descriptor. Its jars see only the API and the JDK. */
final class IsolatedLoader extends URLClassLoader {
    private static final String API_PACKAGES = PluginLayer.API + ".";

    private IsolatedLoader(PluginLocation plugin) {
        super("plugin " + plugin.path().getFileName(), urls(plugin), ClassLoader.getPlatformClassLoader());
        HostGrants.passOn(getUnnamedModule());
    }

    /**
     * Loads the plugin's providers. The class loader is never closed, because the plugin's classes need it for as long
     * as the process runs.
     */
    @SuppressWarnings("resource")
    static List<FoundProvider> load(PluginLocation plugin) {
        return Services.in(new IsolatedLoader(plugin), plugin.path());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith(API_PACKAGES)
                ? Provider.class.getClassLoader().loadClass(name)
                : super.loadClass(name, resolve);
    }

    private static URL[] urls(PluginLocation plugin) {
        return plugin.jars().stream().map(IsolatedLoader::url).toArray(URL[]::new);
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new ConfigException("plugin " + jar + " has no usable path: " + e.getMessage());
        }
    }
}
