package com.example.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.junit.EtcdClusterExtension;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;

/**
 * Provides one three-member cluster for all test classes, because starting a cluster takes longer than running most
 * tests. Each test uses its own keys.
 */
final class SharedCluster {
    private SharedCluster() {}

    static EtcdClusterExtension extension() {
        return EtcdClusterExtension.builder()
                .withNodes(3)
                .withClusterName("shared")
                .forTheRun()
                .build();
    }

    static Client client(EtcdClusterExtension cluster) {
        return Client.builder().endpoints(cluster.clientEndpoints()).build();
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
