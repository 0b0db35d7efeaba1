package dev.quoin.net.protocol;

/** A protocol over HTTP/2 whose connections may also carry requests for another protocol. */
public interface CarriesHttp extends ConnectionProtocol {
    /**
     * Sets the fallback protocol, which shares this protocol's port. This protocol passes a request to the fallback if
     * it does not serve the request itself. Called at most once, before the first connection.
     *
     * @param http the fallback protocol. It is installed on a separate channel for each request, and that channel
     *     carries Netty {@code HttpObject} instances instead of bytes
     */
    void carry(ConnectionProtocol http);
}
