package dev.quoin.tools.kit;

import dev.quoin.api.Provider;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads the plugin under test with the server's own code, so that it cannot use the kit's libraries. The server's jars
 * are on the module path, as in a member. They are not part of the tools, so this class calls them by reflection.
 */
public final class ServerLoader implements Supplier<Provider> {
    /** The module of the server. */
    public static final String MODULE = "dev.quoin.distribution";

    /** The package that the JVM must export to this class. */
    public static final String PACKAGE = "dev.quoin.server.plugin";

    private static @Nullable Provider loaded;

    /** Returns the provider, and sets the thread's context class loader, as a member does before it opens a plugin. */
    @Override
    public Provider get() {
        Provider provider = loadOnce();
        Thread.currentThread().setContextClassLoader(provider.getClass().getClassLoader());
        return provider;
    }

    /** A second class loader could not load the plugin's native libraries. */
    private static synchronized Provider loadOnce() {
        if (loaded == null) {
            try {
                loaded = load(Path.of(Subject.property("home")), Subject.property("kind"), Subject.property("name"));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "cannot load the plugin: " + (e.getCause() == null ? e : e.getCause()), e);
            }
        }
        return loaded;
    }

    private static Provider load(Path home, String kind, String name) throws ReflectiveOperationException {
        List<?> providers = (List<?>) Class.forName(PACKAGE + ".PluginCatalog")
                .getMethod("inspect", Path.class)
                .invoke(null, home);
        for (Object found : providers) {
            if (name.equals(call(found, "name")) && kind.equals(call(call(found, "kind"), "flag"))) {
                return (Provider) call(found, "provider");
            }
        }
        throw new IllegalStateException(home + " has no " + kind + " named " + name);
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
