package dev.quoin.api.log;

import dev.quoin.api.host.Host;
import dev.quoin.api.peer.MemberIdentity;

/**
 * The environment of a shared log.
 *
 * @param host clock, threads, timers, randomness and meters. A client library that brings threads of its own may use
 *     them.
 * @param identity the cluster and the member that the log is opened for, used as the client name in the service. The
 *     consensus engine checks that the log belongs to this cluster.
 */
public record SharedLogContext(Host host, MemberIdentity identity) {}
