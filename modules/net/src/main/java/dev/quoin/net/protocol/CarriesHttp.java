package dev.quoin.net.protocol;

/** A protocol over HTTP/2 whose connections may also carry requests for another protocol. */
public interface CarriesHttp extends ConnectionProtocol {
    /**
     * Sets the protocol of the same port that handles the other requests. Called at most once, before the first
     * connection.
     *
     * @param http is installed on a separate channel for each request; that channel carries Netty {@code HttpObject}
     *     instances instead of bytes
     */
    void carry(ConnectionProtocol http);
}
