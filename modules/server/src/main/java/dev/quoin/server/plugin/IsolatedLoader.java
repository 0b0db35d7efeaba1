package dev.quoin.server.plugin;

import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Loads a plugin without a module descriptor. The JDK, the API and SLF4J come from the server, and all other classes
 * from the plugin's jars. The parent cannot be asked first, because it finds every package of the boot layer.
 *
 * <p>A plugin that declares no API version may predate this isolation. It still gets a library of the server that it
 * does not bundle, with a warning.
 */
final class IsolatedLoader extends URLClassLoader {
    /** SLF4J is shared so that the messages of a plugin's libraries reach the member's log. */
    private static final Set<String> SHARED = Set.of(PluginLayer.API, "org.slf4j");

    static {
        registerAsParallelCapable();
    }

    private final Path plugin;
    private final boolean mayBorrow;
    private final Set<String> ownPackages = new HashSet<>();
    private final Map<String, Module> serverPackages = new HashMap<>();
    private final Set<Module> borrowed = ConcurrentHashMap.newKeySet();

    private IsolatedLoader(PluginLocation location, boolean mayBorrow) {
        super("plugin " + location.path().getFileName(), urls(location), ClassLoader.getPlatformClassLoader());
        this.plugin = location.path();
        this.mayBorrow = mayBorrow;
        for (Module module : ModuleLayer.boot().modules()) {
            module.getPackages().forEach(name -> serverPackages.put(name, module));
        }
        if (mayBorrow) {
            location.jars().forEach(this::addPackages);
        }
        HostGrants.passOn(getUnnamedModule());
    }

    /**
     * Loads the plugin's providers. The class loader is never closed, because the plugin's classes need it for as long
     * as the process runs.
     */
    @SuppressWarnings("resource")
    static List<FoundProvider> load(PluginLocation plugin, boolean declaresApiVersion) {
        return Services.in(new IsolatedLoader(plugin, !declaresApiVersion), plugin.path());
    }

    private void addPackages(Path jar) {
        try (JarFile file = new JarFile(jar.toFile())) {
            file.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class") && name.contains("/"))
                    .forEach(name -> ownPackages.add(
                            name.substring(0, name.lastIndexOf('/')).replace('/', '.')));
        } catch (IOException e) {
            throw PluginFault.of(plugin, e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        String packageName = Siblings.packageOf(name);
        Module server = serverPackages.get(packageName);
        if (server == null || isShared(server)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            // A package has one source, or a probe for a newer class would mix two versions of a library.
            return mayBorrow && !ownPackages.contains(packageName) ? borrow(server, name) : findClass(name);
        }
    }

    private static boolean isShared(Module module) {
        return SHARED.contains(module.getName()) || SyntheticModules.isPlatform(module);
    }

    private Class<?> borrow(Module library, String name) throws ClassNotFoundException {
        Class<?> type = needsOwnLibrary(library, new HashSet<>())
                ? copy(library, name)
                : getParent().loadClass(name);
        if (borrowed.add(library)) {
            PluginWarnings.add("plugin " + plugin + " uses the server's library "
                    + library.getDescriptor().toNameAndVersion()
                    + ", which may change in any release: add that library to the plugin's directory");
        }
        return type;
    }

    /** Returns true if a library of the server depends on one that the plugin bundles. */
    private boolean needsOwnLibrary(Module library, Set<Module> seen) {
        return library.getDescriptor().requires().stream()
                .filter(required -> !required.modifiers().contains(ModuleDescriptor.Requires.Modifier.STATIC))
                .flatMap(required -> ModuleLayer.boot().findModule(required.name()).stream())
                .filter(other -> !isShared(other) && seen.add(other))
                .anyMatch(other ->
                        !Collections.disjoint(ownPackages, other.getPackages()) || needsOwnLibrary(other, seen));
    }

    /** Defines a class of the server again, so that it is linked to the plugin's libraries. */
    private Class<?> copy(Module library, String name) throws ClassNotFoundException {
        try (InputStream in = library.getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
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
