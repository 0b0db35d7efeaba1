package dev.quoin.server.plugin;

import dev.quoin.api.Provider;
import dev.quoin.api.host.Host;
import java.util.function.Supplier;

/**
 * Calls plugins with their own class loader as the thread's context class loader. Drivers and client libraries load
 * classes by name through it, and the launcher's loader cannot see a plugin's libraries.
 */
public final class PluginCalls {
    private PluginCalls() {}

    /** Calls a provider. Threads that are started meanwhile have the plugin's loader too. */
    public static <T> T in(Provider provider, Supplier<T> call) {
        return in(provider.getClass().getClassLoader(), call);
    }

    static <T> T in(ClassLoader loader, Supplier<T> call) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return call.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** A host for a provider, whose agents have the plugin's loader whenever they are started. */
    public static Host host(Provider provider, Host host) {
        ClassLoader loader = provider.getClass().getClassLoader();
        return loader == PluginCalls.class.getClassLoader() ? host : new PluginHost(host, loader);
    }
}
