package dev.quoin.server.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps the keys in the {@code discovery-config} section of etcd's configuration file to flags. The keys are nested up
 * to three levels deep, as in {@code client.secure.cert}.
 */
final class DiscoverySection {
    static final String NAME = "discovery-config";

    private static final Map<String, String> FLAGS = Map.ofEntries(
            Map.entry("token", "discovery-token"),
            Map.entry("client.endpoints", "discovery-endpoints"),
            Map.entry("client.request-timeout", "discovery-request-timeout"),
            Map.entry("client.dial-timeout", "discovery-dial-timeout"),
            Map.entry("client.keepalive-time", "discovery-keepalive-time"),
            Map.entry("client.keepalive-timeout", "discovery-keepalive-timeout"),
            Map.entry("client.secure.cert", "discovery-cert"),
            Map.entry("client.secure.key", "discovery-key"),
            Map.entry("client.secure.cacert", "discovery-cacert"),
            Map.entry("client.secure.insecure-transport", "discovery-insecure-transport"),
            Map.entry("client.secure.insecure-skip-tls-verify", "discovery-insecure-skip-tls-verify"),
            Map.entry("client.auth.username", "discovery-user"),
            Map.entry("client.auth.password", "discovery-password"));

    private DiscoverySection() {}

    /** Returns the flag that corresponds to a key of the section, or null. */
    static @Nullable String flag(String path) {
        return FLAGS.get(path);
    }
}
