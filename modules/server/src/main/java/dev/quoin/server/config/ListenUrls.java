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
    static ListenUrls read(ConfigValues values) {
        List<URI> listenPeer = Urls.parse("listen-peer-urls", values.list("listen-peer-urls"));
        List<URI> listenClient = Urls.parse("listen-client-urls", values.list("listen-client-urls"));
        Urls.checkBindable("listen-peer-urls", listenPeer);
        Urls.checkBindable("listen-client-urls", listenClient);
        if (values.isGiven("listen-client-urls") && !values.isGiven("advertise-client-urls")) {
            throw new ConfigException(
                    "--advertise-client-urls is required when --listen-client-urls is set explicitly");
        }
        List<URI> peer = Urls.parse("initial-advertise-peer-urls", values.list("initial-advertise-peer-urls"));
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

    private static List<URI> optional(ConfigValues values, String key) {
        if (values.list(key).isEmpty()) {
            return List.of();
        }
        List<URI> urls = Urls.parse(key, values.list(key));
        Urls.checkBindable(key, urls);
        return urls;
    }
}
