package dev.quoin.api.trace;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Host;

/**
 * The extension point for tracing. The node loads and instantiates a provider only if tracing is enabled.
 * {@code docs/developers/plugins.md} lists the rules that span several methods.
 */
public interface TracingProvider extends Provider {
    /**
     * Validates the configuration and returns a tracer that is ready for spans. The collector need not be reachable
     * yet.
     *
     * <p>Thread: the one that starts the node, once.
     *
     * <p>Blocks: no.
     *
     * @param host provides the clock for the times passed to {@link Tracing}
     * @throws dev.quoin.api.config.ConfigException with a one-line message that names the key and the problem
     */
    Tracing open(ConfigValues config, Host host);
}
