package dev.quoin.net.client;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.net.protocol.ConnectionProtocol;
import java.net.URI;
import java.util.List;

/**
 * A set of listen URLs and the protocols served on them.
 *
 * @param side the listener whose certificates are presented
 * @param urls the URLs to listen on
 * @param protocols the protocols in detection order; the transport takes ownership of them
 */
public record Port(Authenticator.Listener side, List<URI> urls, List<ConnectionProtocol> protocols) {}
