package dev.quoin.server.config;

import java.util.List;

/** The commonly used flags that {@code --help} shows, grouped by subject. */
record MainFlags(String subject, List<String> names) {
    static final List<MainFlags> ALL = List.of(
            new MainFlags("This member", List.of("name", "data-dir", "config-file", NodeKeys.MEMORY, "log-level")),
            new MainFlags(
                    "Addresses",
                    List.of(
                            "listen-client-urls",
                            "advertise-client-urls",
                            "listen-peer-urls",
                            "initial-advertise-peer-urls")),
            new MainFlags("Cluster bootstrap", List.of("initial-cluster", "initial-cluster-state")),
            new MainFlags("Storage", List.of("backend", "quota-backend-bytes", "auto-compaction-retention")),
            new MainFlags(
                    "TLS",
                    List.of(
                            "cert-file",
                            "key-file",
                            "trusted-ca-file",
                            "peer-cert-file",
                            "peer-key-file",
                            "peer-trusted-ca-file")));
}
