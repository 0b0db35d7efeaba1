package dev.quoin.tests.integration;

import dev.quoin.junit.EtcdClusterExtension;

/** The embedded cluster that all test classes share. Each test must use its own keys, and leave authentication off. */
final class SharedCluster {
    private SharedCluster() {}

    static EtcdClusterExtension extension() {
        return EtcdClusterExtension.builder()
                .withClusterName("shared")
                .forTheRun()
                .build();
    }
}
