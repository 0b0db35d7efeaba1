package dev.quoin.api.consensus;

import dev.quoin.api.host.Host;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import java.nio.file.Path;

/**
 * The environment of a consensus engine.
 *
 * @param host the engine's only source of clocks, threads, timers, randomness and disk access
 * @param directory an existing directory for the engine's log
 * @param identity the cluster ID and member ID
 * @param bootstrap how to initialize an empty log or continue an existing one
 * @param stateMachine applies the committed entries
 * @param peers the peer transport. The engine starts it in {@link ConsensusNode#start} and closes it in
 *     {@link ConsensusNode#close}. Even an engine that sends no messages starts the transport, because the member also
 *     receives peer RPCs through it. The core, not the engine, maintains peer addresses with {@code setPeer} and
 *     {@code removePeer}.
 */
public record ConsensusContext(
        Host host,
        Path directory,
        MemberIdentity identity,
        Bootstrap bootstrap,
        StateMachine stateMachine,
        PeerTransport peers) {}
