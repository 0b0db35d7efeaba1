package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the migration check on a member whose peer certificate has expired, but which still serves clients. */
class ExpiredMemberIT {
    @TempDir
    Path directory;

    @Test
    void expiredPeerCertificateBlocksMigration() throws IOException {
        Authority.named("ca")
                .certificate("member")
                .hosts("127.0.0.1")
                .expired()
                .issue()
                .write(directory, "member");
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        Ports ports = Ports.free();
        String url = "https://127.0.0.1:" + ports.peer();
        try (Node etcd = NodeSpec.on(ports, Peer.require().server(), directory.resolve("data"))
                .flag("--name", "m1")
                .flag("--listen-peer-urls", url)
                .flag("--initial-advertise-peer-urls", url)
                .flag("--initial-cluster", "m1=" + url)
                .flag("--peer-cert-file", directory.resolve("member.crt").toString())
                .flag("--peer-key-file", directory.resolve("member.key").toString())
                .start()) {
            Path quoinctl = ServerProgram.underTest().executable().resolveSibling("quoinctl");
            CommandResult result = new Command(List.of(
                            quoinctl.toString(),
                            "--endpoints=" + etcd.ports().clientEndpoint(),
                            "--dial-timeout=1m",
                            "--command-timeout=1m",
                            "migrate-cluster",
                            "--check"))
                    .run("", Duration.ofMinutes(2));
            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.errors()).contains("the certificate at " + url, "renew it first");
        }
    }
}
