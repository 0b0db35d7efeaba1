package dev.quoin.tests.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.compat.script.Comparison;
import dev.quoin.tests.compat.script.Observation;
import dev.quoin.tests.compat.script.Script;
import dev.quoin.tests.harness.Etcdctl;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs each etcdctl command against etcd and against another server, and compares the two outputs. Both servers use the
 * same ports.
 */
final class EtcdctlComparison {
    private static final Script SCRIPT = Script.beside(EtcdctlCompatIT.class, "etcdctl.script");

    private static final Ports PORTS = Ports.free();

    /** The output against etcd, recorded once per test run. */
    private static List<Observation> expected = List.of();

    private final Peer peer = Peer.require();
    private final Path folder;

    @SuppressWarnings("StaticAssignmentInConstructor") // caches the output of etcd for all tests
    EtcdctlComparison(Path folder) throws IOException {
        this.folder = folder;
        if (expected.isEmpty()) {
            expected = run(peer.server(), "etcd");
            assertThat(expected).as("steps that did not complete against etcd").allMatch(Observation::complete);
            Comparison.save(expected, Path.of("target/etcdctl/etcd.txt"));
        }
    }

    /** Runs the script against a server and requires the same output as with etcd. */
    void requireSame(ServerProgram program, String name) throws IOException {
        List<Observation> actual = run(program, name);
        Comparison.save(actual, Path.of("target/etcdctl/" + name + ".txt"));
        Comparison comparison = new Comparison(System.out, "etcd", name);
        comparison.compare(expected, actual);
        comparison.printTotal();
        assertThat(comparison.differences()).isEmpty();
    }

    private List<Observation> run(ServerProgram program, String name) {
        try (Node node = Servers.spec(program, PORTS, folder.resolve(name)).start()) {
            return SCRIPT.runOn(new Etcdctl(peer, node.ports()));
        }
    }
}
