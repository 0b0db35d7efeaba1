package dev.quoin.api.transport;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;

/**
 * A client transport that has no listener of its own, and instead adds pages to every HTTP client listener. An
 * operational page, such as {@code /health}, takes precedence over an added page with the same path.
 *
 * <p>The operator selects this provider like any other transport, or by setting one of the provider's bare (unprefixed)
 * flags. An HTTP transport must be selected as well.
 */
public interface PagesProvider extends ClientTransportProvider {
    /**
     * Creates the pages. The pages access the store like any other client, through the API methods of the context's
     * handler.
     *
     * @param context the environment. It includes the node's own pages, and the listen URLs that will serve the new
     *     pages.
     * @throws ConfigException naming the key and the value, if a value cannot be used
     */
    Pages pages(ConfigValues config, ClientTransportContext context);

    /** Always throws, because pages have no listener of their own. */
    @Override
    default ClientTransport open(ConfigValues config, ClientTransportContext context) {
        throw new ConfigException("--transport=" + name() + " needs an HTTP transport: add http to --transport");
    }
}
