package dev.quoin.api.transport;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;

/**
 * A client transport without its own listener. It contributes pages to every HTTP client listener, and the operational
 * pages take precedence. It is selected like any other transport, or by one of its bare flags, together with an HTTP
 * transport.
 */
public interface PagesProvider extends ClientTransportProvider {
    /**
     * Creates the pages. They access the store through the context's methods, as every client does.
     *
     * @param context its listen URLs are those at which the pages are served; its pages are those of the node
     * @throws ConfigException naming the key and the value, when a value cannot be used
     */
    Pages pages(ConfigValues config, ClientTransportContext context);

    /** Always throws, because pages have no listener of their own. */
    @Override
    default ClientTransport open(ConfigValues config, ClientTransportContext context) {
        throw new ConfigException("--transport=" + name() + " needs an HTTP transport: add http to --transport");
    }
}
