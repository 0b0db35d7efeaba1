package dev.quoin.server.node;

import dev.quoin.api.Provider;
import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.api.peer.PeerTransportProvider;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.trace.TracingProvider;
import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.api.transport.PagesProvider;
import dev.quoin.net.client.NetOptions;
import dev.quoin.net.client.UsesNetOptions;
import dev.quoin.server.config.ClusterFeatures;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.TracingKeys;
import dev.quoin.server.config.TransportUrls;
import dev.quoin.server.plugin.FoundProvider;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCatalog;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The selected providers, and the plugin catalog from which they were selected. */
record Providers(
        StorageBackendProvider backend,
        ConsensusProvider consensus,
        @Nullable SharedLogProvider log,
        List<ClientTransportProvider> transports,
        PeerTransportProvider peers,
        List<AuthProvider> auth,
        @Nullable TracingProvider tracing,
        @Nullable ArchiveChoice archive,
        PluginCatalog catalog) {
    private static final String NO_AUTH = "none";
    private static final String V2 = "v2";
    private static final String ENABLE_V2 = "enable-v2";

    /**
     * Selects providers by name. Some providers can also be selected by setting one of their bare flags, which are
     * flags without a provider prefix.
     *
     * <p>A bare flag always selects a provider of HTTP pages. It selects an authentication provider only if
     * {@code names} lists none.
     */
    static Providers choose(NodeOptions.Chosen names, Settings settings, PluginCatalog plugins) {
        ConfigValues values = settings.node();
        String tracing = TracingKeys.provider(values);
        Set<String> byFlag = new TreeSet<>(settings.chosenByFlag());
        if (values.flag(ENABLE_V2) && names.transports().contains("http")) {
            plugins.load(V2);
            byFlag.add(V2);
        }
        return new Providers(
                plugins.choose(Kind.BACKEND, StorageBackendProvider.class, names.backend()),
                plugins.choose(Kind.CONSENSUS, ConsensusProvider.class, names.consensus()),
                names.log() == null ? null : plugins.choose(Kind.LOG, SharedLogProvider.class, names.log()),
                transports(names.transports(), byFlag, plugins).stream()
                        .map(name -> plugins.choose(Kind.TRANSPORT, ClientTransportProvider.class, name))
                        .toList(),
                peers(names.peerTransport(), settings, plugins),
                auth(names.auth(), known(byFlag, plugins)).stream()
                        .map(name -> plugins.choose(Kind.AUTH, AuthProvider.class, name))
                        .toList(),
                tracing == null ? null : plugins.choose(Kind.TRACING, TracingProvider.class, tracing),
                ArchiveChoice.of(values, plugins),
                plugins);
    }

    private static PeerTransportProvider peers(String name, Settings settings, PluginCatalog plugins) {
        PeerTransportProvider provider = plugins.choose(Kind.PEER_TRANSPORT, PeerTransportProvider.class, name);
        return provider instanceof UsesNetOptions net
                ? net.with(NetOptions.of(settings.of(NetOptions.KEYS)))
                : provider;
    }

    /**
     * Returns the named transports, plus the providers of HTTP pages that are in {@code byFlag}. A provider of HTTP
     * pages counts as a transport, although it needs no port of its own.
     */
    private static List<String> transports(List<String> named, Set<String> byFlag, PluginCatalog plugins) {
        List<String> all = new ArrayList<>(named);
        if (!byFlag.isEmpty()) {
            plugins.found().stream()
                    .filter(found -> found.provider() instanceof PagesProvider)
                    .map(FoundProvider::name)
                    .filter(name -> byFlag.contains(name) && !named.contains(name))
                    .forEach(all::add);
        }
        return all;
    }

    /**
     * Filters the given names, and keeps only the names of authentication providers. The filter is needed because other
     * kinds of plugin can also have unprefixed flags.
     */
    private static Set<String> known(Set<String> names, PluginCatalog plugins) {
        return plugins.found().stream()
                .filter(found -> found.kind() == Kind.AUTH)
                .map(FoundProvider::name)
                .filter(names::contains)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Collection<String> auth(List<String> named, Set<String> byFlag) {
        if (!named.isEmpty()) {
            return named;
        }
        return byFlag.isEmpty() ? List.of(NO_AUTH) : byFlag;
    }

    /**
     * Rejects flags that would have no effect with these providers.
     *
     * @throws dev.quoin.api.config.ConfigException naming the first such flag
     */
    void rejectUnusedFlags(Settings settings) {
        settings.requireOwners(all());
        ClusterFeatures.requireSupport(settings.node(), consensus);
        for (String key : List.of("snapshot-catchup-entries", "max-wals", "initial-election-tick-advance")) {
            settings.requireTaken(key, consensus);
        }
    }

    /** Warns instead of failing, because etcd's sample configuration files set {@code enable-v2}. */
    void warnIfV2IsMissing(ConfigValues values) {
        if (values.flag(ENABLE_V2)
                && transports.stream().noneMatch(each -> each.name().equals(V2))) {
            StartLog.withoutEffect(ENABLE_V2, "the v2 API needs the v2 plugin, and http in --transport");
        }
    }

    /** Returns the URLs of all transports that have their own. */
    List<URI> transportUrls(Settings settings) {
        return transports.stream()
                .flatMap(each -> TransportUrls.read(settings, each).stream())
                .toList();
    }

    List<Provider> all() {
        List<Provider> all = new ArrayList<>(List.of(backend, consensus, peers, NetOptions.KEYS));
        all.addAll(auth);
        all.addAll(transports);
        if (tracing != null) {
            all.add(tracing);
        }
        if (archive != null) {
            all.add(archive.provider());
        }
        if (log != null) {
            all.add(log);
        }
        return all;
    }
}
