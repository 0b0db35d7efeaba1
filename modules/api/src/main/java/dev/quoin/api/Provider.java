package dev.quoin.api;

import dev.quoin.api.config.ConfigSpec;

/**
 * Base interface of all extension points. {@link java.util.ServiceLoader} discovers providers, so each must be a public
 * class with a public no-argument constructor. A provider is stateless and cheap to construct. All expensive work
 * happens in the extension point's {@code open} method, which runs only for the selected provider.
 *
 * <p>Logging: a provider and the objects it opens log through {@link System.Logger}.
 *
 * <p>Thread: any thread may call the methods of this interface.
 *
 * <p>Blocks: no.
 */
public interface Provider {
    /**
     * Returns the name that selects this provider in the configuration. The name matches {@code [a-z0-9-]+}. It never
     * changes, because it may be recorded on disk.
     */
    String name();

    /** Returns a one-line description, which {@code quoin plugins} and {@code --help} show. */
    String description();

    /**
     * Returns the configuration keys that this provider understands. A key's flag consists of the provider's name, a
     * dash and the key's name, as in {@code --rocksdb-block-cache}. If the key is declared as bare, its flag is the
     * key's name alone. This method may be called any number of times, and always returns the same result.
     */
    ConfigSpec configSpec();
}
