package dev.quoin.server.node;

import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.host.Host;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogContext;
import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransportContext;
import dev.quoin.api.peer.PeerTransportProvider;
import dev.quoin.api.trace.Tracing;
import dev.quoin.api.trace.TracingProvider;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.node.start.BootstrapPlan;
import dev.quoin.server.auth.Authenticators;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.Settings;
import dev.quoin.server.plugin.PluginCalls;
import java.util.stream.Stream;

/** Opens a member's plugins, each with its settings and its context. The caller closes them. */
final class PluginOpener {
    /** A leader sends batches of 1 MiB, however small the limit for client requests is. */
    private static final int MIN_PEER_MESSAGE_BYTES = 2 << 20;

    private final NodeOptions options;
    private final Settings settings;
    private final Providers providers;
    private final Host host;

    PluginOpener(NodeOptions options, Settings settings, Providers providers, Host host) {
        this.options = options;
        this.settings = settings;
        this.providers = providers;
        this.host = host;
    }

    Tracing tracing(TracingProvider provider) {
        return PluginCalls.in(provider, () -> provider.open(settings.of(provider), PluginCalls.host(provider, host)));
    }

    Authenticator authenticator() {
        AuthContext context = new AuthContext(
                host,
                options.identity().dataDir(),
                Stream.concat(options.urls().listenClient().stream(), providers.transportUrls(settings).stream())
                        .toList(),
                options.urls().listenPeer());
        Authenticator opened = Authenticators.open(providers.auth(), settings::of, context);
        ListenerTlsCheck check = new ListenerTlsCheck(options, settings, providers, opened);
        opened.checkReloadsWith(check);
        try {
            check.requireMemberCertificate();
        } catch (ConfigException e) {
            opened.close();
            throw e;
        }
        return opened;
    }

    PeerTransport peers(MemberIdentity identity, Authenticator admission) {
        PeerTransportProvider provider = providers.peers();
        PeerTransportContext context = new PeerTransportContext(
                PluginCalls.host(provider, host),
                identity,
                options.urls().listenPeer(),
                options.urls().advertisePeer(),
                admission,
                Math.max(MIN_PEER_MESSAGE_BYTES, NodeConfigs.transport(options).maxMessageBytes()));
        return PluginCalls.in(provider, () -> provider.open(settings.of(provider), context));
    }

    ConsensusNode engine(MemberHome home, PeerHub peers, StateMachine machine) {
        BootstrapPlan plan = home.plan();
        ConsensusProvider provider = providers.consensus();
        ConsensusContext context = new ConsensusContext(
                PluginCalls.host(provider, host), home.log(), plan.identity(), plan.bootstrap(), machine, peers);
        SharedLogProvider keeper = providers.log();
        if (keeper == null) {
            return PluginCalls.in(provider, () -> provider.open(settings.of(provider), context));
        }
        SharedLogContext logContext = new SharedLogContext(PluginCalls.host(keeper, host), plan.identity());
        SharedLog log = PluginCalls.in(keeper, () -> keeper.open(settings.of(keeper), logContext));
        try {
            return PluginCalls.in(provider, () -> provider.open(settings.of(provider), context, log));
        } catch (RuntimeException | Error e) {
            log.close();
            throw e;
        }
    }
}
