package dev.quoin.transport.grpc.peer.stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs peer events in etcd's exact words. Start scripts that were written for etcd, such as Bitnami's, wait for one of
 * these lines to learn whether a restarted member still belongs to its cluster.
 */
public final class EtcdLogLines {
    /** The start of the refusal that a member of another cluster receives. */
    public static final String CLUSTER_MISMATCH = "cluster ID mismatch";

    private static final Logger LOG = LoggerFactory.getLogger(EtcdLogLines.class);

    private EtcdLogLines() {}

    /** Logs that a peer has accepted this member's streams. */
    public static void established(long peer) {
        LOG.atInfo()
                .addKeyValue("remote-peer-id", Long.toHexString(peer))
                .log("established TCP streaming connection with remote peer");
    }

    /** Logs a failure to reach a peer, if the reason is that the peer belongs to another cluster. */
    public static void failed(long peer, String reason) {
        if (reason.contains(CLUSTER_MISMATCH)) {
            LOG.atWarn()
                    .addKeyValue("remote-peer-id", Long.toHexString(peer))
                    .addKeyValue("error", CLUSTER_MISMATCH)
                    .log("request sent was ignored by remote peer due to cluster ID mismatch");
        }
    }

    /** Logs that a peer expects a member with another ID at this member's URL. */
    public static void addressedToOtherMember(long peer) {
        LOG.atWarn()
                .addKeyValue("remote-peer-id", Long.toHexString(peer))
                .log("ignored streaming request; ID mismatch");
    }
}
