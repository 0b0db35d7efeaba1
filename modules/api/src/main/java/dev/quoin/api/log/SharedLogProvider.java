package dev.quoin.api.log;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigValues;

/** The extension point for logs that are kept outside the cluster. */
public interface SharedLogProvider extends Provider {
    /**
     * Opens the log, creating it if it does not exist. The service need not be reachable: calls then fail with
     * {@code IO} until it is.
     *
     * <p>Thread: the thread that starts the node.
     *
     * <p>Blocks: for at most a few seconds, while checking that the service can meet the contract.
     *
     * @throws dev.quoin.api.config.ConfigException naming the key and the value, when a value cannot be used, or the
     *     service that it names is configured so that it may lose acknowledged writes
     */
    SharedLog open(ConfigValues config, SharedLogContext context);
}
