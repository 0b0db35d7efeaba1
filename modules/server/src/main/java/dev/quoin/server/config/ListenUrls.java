package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import java.net.URI;
import java.util.List;

/** The URLs that a node listens on and advertises. */
public record ListenUrls(
        List<URI> listenPeer,
        List<URI> listenClient,
        List<URI> clientHttp,
        List<URI> metrics,
        List<URI> advertisePeer,
        List<URI> advertiseClient) {
    static ListenUrls read(ConfigValues values, NodeOptions.Identity member) {
        List<URI> listenPeer = Urls.parse("listen-peer-urls", values.list("listen-peer-urls"));
        List<URI> listenClient = Urls.parse("listen-client-urls", values.list("listen-client-urls"));
        Urls.checkBindable("listen-peer-urls", listenPeer);
        Urls.checkBindable("listen-client-urls", listenClient);
        if (values.isGiven("listen-client-urls") && !values.isGiven("advertise-client-urls")) {
            throw new ConfigException(
                    "--advertise-client-urls is required when --listen-client-urls is set explicitly");
        }
        List<URI> peer = Urls.parse("initial-advertise-peer-urls", values.list("initial-advertise-peer-urls"));
        peer = withDefaultHost(values, member, peer, listenPeer.getFirst());
        List<URI> client = Urls.parse("advertise-client-urls", values.list("advertise-client-urls"));
        Urls.checkReachable("initial-advertise-peer-urls", peer);
        Urls.checkReachable("advertise-client-urls", client);
        return new ListenUrls(
                listenPeer,
                listenClient,
                optional(values, "listen-client-http-urls"),
                optional(values, "listen-metrics-urls"),
                peer,
                client);
    }

    /**
     * Replaces the default peer URL as etcd does, if a Raft member listens on {@code 0.0.0.0}. On a shared log, the
     * member's IDs would change with the URL. The default also stays if the initial cluster lists it, and with
     * {@code --force-new-cluster}, which takes a changed URL for a new request. A member with data advertises no guess,
     * because its peers would suggest registering it.
     */
    private static List<URI> withDefaultHost(
            ConfigValues values, NodeOptions.Identity member, List<URI> advertised, URI listen) {
        if (!advertised.equals(List.of(URI.create(NodeKeys.DEFAULT_PEER_URL)))
                || !"0.0.0.0".equals(listen.getHost())
                || !values.text("consensus").equals("raft")
                || values.flag("force-new-cluster")) {
            return advertised;
        }
        String name = member.name();
        String cluster = values.text("initial-cluster");
        boolean staysLocal = DiscoveryKeys.listsMembers(values)
                ? cluster.contains(name + "=" + NodeKeys.DEFAULT_PEER_URL)
                : name.equals("default") || values.isGiven("initial-advertise-peer-urls");
        return staysLocal
                ? advertised
                : DefaultRoute.url(listen.getPort())
                        .filter(url -> cluster.contains(name + "=" + url) || !member.hasData())
                        .map(url -> List.of(URI.create(url)))
                        .orElse(advertised);
    }

    private static List<URI> optional(ConfigValues values, String key) {
        if (values.list(key).isEmpty()) {
            return List.of();
        }
        List<URI> urls = Urls.parse(key, values.list(key));
        Urls.checkBindable(key, urls);
        return urls;
    }
}
