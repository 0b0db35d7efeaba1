package dev.quoin.tests.harness.kubernetes;

import dev.quoin.tests.harness.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The Kubernetes server programs.
 *
 * @param directory the directory that contains kube-apiserver, kube-controller-manager and kube-scheduler
 */
public record KubernetesPrograms(Path directory) {

    /** Finds kube-apiserver on the {@code PATH}. If it is a link, the other programs must be beside its target. */
    public static Optional<KubernetesPrograms> find() throws IOException {
        Optional<Path> apiserver = Programs.onPath("kube-apiserver");
        if (apiserver.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new KubernetesPrograms(apiserver.get().toRealPath().resolveSibling("")));
    }
}
