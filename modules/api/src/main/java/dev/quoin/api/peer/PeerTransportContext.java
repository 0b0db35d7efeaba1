package dev.quoin.api.peer;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.host.Host;
import java.net.URI;
import java.util.List;

/**
 * The environment of a peer transport.
 *
 * @param host the clock, and randomness for jitter
 * @param identity the cluster ID and member ID. The transport sends them on every connection, and refuses connections
 *     from another cluster. A process that only sends RPCs does not know the cluster yet, so it sets both IDs to 0.
 * @param listenUrls the URLs where other members connect
 * @param advertiseUrls the URLs that this member advertises to members that do not know it yet; empty for a process
 *     that only sends RPCs
 * @param authenticator supplies the TLS material
 * @param maxMessageBytes the maximum size of a message, RPC request or RPC response, in bytes; snapshots have no limit
 */
public record PeerTransportContext(
        Host host,
        MemberIdentity identity,
        List<URI> listenUrls,
        List<URI> advertiseUrls,
        Authenticator authenticator,
        int maxMessageBytes) {}
