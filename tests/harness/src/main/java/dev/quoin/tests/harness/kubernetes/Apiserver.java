package dev.quoin.tests.harness.kubernetes;

import java.nio.file.Path;

/**
 * A running kube-apiserver.
 *
 * @param client a client with administrator rights
 * @param kubeconfig a file that gives other programs the same access
 */
public record Apiserver(Component process, KubernetesClient client, Path kubeconfig) {}
