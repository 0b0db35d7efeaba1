package dev.quoin.api.transport;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigValues;

/** The extension point for transports that serve clients. */
public interface ClientTransportProvider extends Provider {
    /**
     * Prepares a transport. It listens only after {@link ClientTransport#start}.
     *
     * @throws dev.quoin.api.config.ConfigException naming the key and the value, when a value cannot be used
     */
    ClientTransport open(ConfigValues config, ClientTransportContext context);

    /**
     * Returns true if this transport cannot serve the member's client URLs, because etcd's clients do not speak its
     * protocol. The member then refuses to start without {@code --NAME-listen-urls}.
     */
    default boolean requiresOwnUrls() {
        return false;
    }
}
