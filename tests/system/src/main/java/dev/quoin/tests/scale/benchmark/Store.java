package dev.quoin.tests.scale.benchmark;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A store to measure.
 *
 * @param version the output of {@code --version}
 */
record Store(String label, Path executable, String version) {

    static Store of(String label, Path executable) {
        String version = new Command(List.of(executable.toString(), "--version"))
                .run("", Duration.ofMinutes(1))
                .text();
        return new Store(label, executable, version.strip());
    }

    /** Returns the program as an etcd, because the benchmark passes only etcd's flags. */
    ServerProgram program() {
        return new ServerProgram(ServerProgram.Kind.ETCD, executable);
    }

    /** Adapts a member with kubeadm's flags to this store. */
    void configure(NodeSpec member) {
        // The harness disables C2 by default, which would distort every result.
        member.environment("QUOIN_JAVA_OPTS", System.getenv().getOrDefault("QUOIN_JAVA_OPTS", ""));
        if (version.startsWith("etcd Version: 3.5.")) {
            member.without("--feature-gates")
                    .without("--watch-progress-notify-interval")
                    .flag("--experimental-initial-corrupt-check", "true")
                    .flag("--experimental-watch-progress-notify-interval", "5s");
        }
    }
}
