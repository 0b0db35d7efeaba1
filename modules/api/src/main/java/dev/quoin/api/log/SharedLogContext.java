package dev.quoin.api.log;

import dev.quoin.api.host.Host;
import dev.quoin.api.peer.MemberIdentity;

/**
 * The environment of a shared log.
 *
 * @param host the clock, threads, timers, randomness and meters. The log's client library may also use its own threads.
 * @param identity the cluster ID and member ID of the member that opens the log. The log uses them as its client name
 *     when it connects to the service. The consensus engine checks that the log belongs to this cluster.
 */
public record SharedLogContext(Host host, MemberIdentity identity) {}
