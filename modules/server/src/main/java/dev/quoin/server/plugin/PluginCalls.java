package dev.quoin.server.plugin;

import dev.quoin.api.Provider;
import dev.quoin.api.host.Host;
import java.util.function.Supplier;

/**
 * Calls a plugin with the plugin's class loader set as the thread's context class loader. Drivers and client libraries
 * use the context class loader to load classes by name, and the launcher's class loader cannot see a plugin's
 * libraries.
 */
public final class PluginCalls {
    private PluginCalls() {}

    /**
     * Calls a provider with its plugin's class loader as the context class loader. Threads that are started during the
     * call inherit that class loader.
     */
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

    /**
     * Returns a host for a provider. Every agent that the returned host starts has the plugin's class loader as its
     * context class loader, even if the agent is started later.
     */
    public static Host host(Provider provider, Host host) {
        ClassLoader loader = provider.getClass().getClassLoader();
        return loader == PluginCalls.class.getClassLoader() ? host : new PluginHost(host, loader);
    }
}
