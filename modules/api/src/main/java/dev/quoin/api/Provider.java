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
     * Returns the name by which the configuration chooses this provider, matching {@code [a-z0-9-]+}. It never changes,
     * because it may be recorded on disk.
     */
    String name();

    /** Returns one line for {@code quoin plugins} and for {@code --help}. */
    String description();

    /**
     * Returns the keys that this provider understands. The flag of a key is the provider's name, a dash and the key's
     * name, such as {@code --rocksdb-block-cache}; the flag of a bare key is the key's name. Called any number of
     * times, always with the same result.
     */
    ConfigSpec configSpec();
}
