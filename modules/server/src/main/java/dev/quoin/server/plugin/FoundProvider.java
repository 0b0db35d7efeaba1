package dev.quoin.server.plugin;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;

/**
 * A discovered provider.
 *
 * @param kind its extension point
 * @param provider the instance
 * @param name its name, read once
 * @param module its module name, or {@code -} if it has none
 * @param version the module or jar version, or {@code -} if unknown
 * @param where its jar
 */
public record FoundProvider(Kind kind, Provider provider, String name, String module, String version, Path where) {
    private static final String UNKNOWN = "-";

    /** Reads and validates the provider's name. Rejects a provider that throws. */
    static FoundProvider of(Kind kind, Provider provider, String module, String version, Path where) {
        String name;
        try {
            name = provider.name();
            provider.configSpec();
        } catch (LinkageError | RuntimeException e) {
            throw PluginFault.of(where, e);
        }
        if (!name.matches("[a-z0-9-]+")) {
            throw new ConfigException(
                    "plugin " + where + ": \"" + name + "\" is not a valid plugin name: use only a-z, 0-9 and -");
        }
        return new FoundProvider(
                kind,
                provider,
                name,
                module.isEmpty() ? UNKNOWN : module,
                version.isEmpty() ? UNKNOWN : version,
                where);
    }

    /** Returns true if the stack frame belongs to this plugin. */
    boolean ran(StackTraceElement frame) {
        return inModule()
                ? module.equals(frame.getModuleName())
                : String.valueOf(provider.getClass().getClassLoader().getName()).equals(frame.getClassLoaderName());
    }

    /** Returns true if a JVM error message names one of this plugin's classes. */
    boolean isNamedIn(String message) {
        for (String word : message.split("[^\\w.$]+")) {
            if (word.indexOf('.') > 0 && has(word)) {
                return true;
            }
        }
        return false;
    }

    private boolean has(String name) {
        ClassLoader loader = provider.getClass().getClassLoader();
        try {
            Class<?> type = Class.forName(name, false, loader);
            // Plugins on the module path share their class loader with all other modules there.
            return loader == ClassLoader.getSystemClassLoader()
                    ? type.getModule() == provider.getClass().getModule()
                    : type.getClassLoader() == loader;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /**
     * Fails early if the provider lacks an interface method. A method can be missing if the provider was compiled for
     * another API version.
     */
    void requireAllMethods() {
        try {
            for (Class<? extends Provider> service : kind.services()) {
                for (Method method : service.isInstance(provider) ? service.getMethods() : new Method[0]) {
                    requireThere(service, method);
                }
            }
        } catch (LinkageError e) {
            throw PluginFault.of(where, e);
        }
    }

    private void requireThere(Class<?> service, Method wanted) {
        if (!Modifier.isAbstract(wanted.getModifiers())) {
            return;
        }
        try {
            Method there = provider.getClass().getMethod(wanted.getName(), wanted.getParameterTypes());
            if (!Modifier.isAbstract(there.getModifiers())) {
                return;
            }
        } catch (NoSuchMethodException e) {
            // Reported below.
        }
        throw new AbstractMethodError("it lacks the method " + wanted.getName() + " of " + service.getName());
    }

    /** Returns true if the provider is in a named module. */
    boolean inModule() {
        return !module.equals(UNKNOWN);
    }
}
